package faultcmd

import "github.com/parley-sim/parley/scenarios/model"

// purposes has the first paragraph of each command's help.
var purposes = map[model.FaultKind]string{
	model.FaultCrash: "Kills the given capitals' nodes. Their data is kept.\n",
	model.FaultRestart: "Restarts the given nodes, or all nodes that are down. An expelled capital's\n" +
		"node is restarted only if you specify it. A lost node directory is rebuilt if\n" +
		"you put its key back at DIR/CAPITAL/signing.key.\n",
	model.FaultPause: "Freezes the given nodes' processes. A paused node answers nobody, but keeps\n" +
		"its memory and its Raft role. This does not work on Windows.\n",
	model.FaultResume:  "Continues the given nodes, or all nodes that are paused.\n",
	model.FaultIsolate: "Cuts all links to and from the given nodes, which keep running.\n",
	model.FaultCut:     "Cuts the link between two nodes in both directions.\n",
	model.FaultPartition: "Splits the network into sides that cannot reach each other. Each SIDE is a\n" +
		"comma-separated list of capitals.\n",
	model.FaultSlow: "Delays messages between two nodes, or on all of one node's links.\n",
	model.FaultDrop: "Drops a share of the messages between two nodes, or on all of one node's\n" +
		"links.\n",
	model.FaultHeal: "Removes network faults from all links, from one node's links, or from the\n" +
		"link between two nodes.\n",
}

// FaultsHelp is what all commands for faults have in common.
const FaultsHelp = `As in a scenario script, CAPITAL can also be a group, or "leader" for the
current leader. The command waits for any election to finish, then shows
which nodes still have a quorum. Network faults survive node restarts, and
last until you run "parley heal" or "parley up". A pause lasts until you
resume, crash or restart the node, or run "parley up" or "parley down".

Faults work on clusters created by "parley up". For other clusters, set
"chaos": true in each node's config.json.

Exit status:
  0  success, even if the cluster has lost its quorum
  2  invalid arguments, or the cluster does not allow faults
  3  the fault or repair could not be applied`

const skipHelp = `Advances every node's clock by TIME, or to the next deadline. Waits for the
leader to record the new time, then shows which deadlines passed.

Examples:
  parley skip
  parley skip 5d

A skip also applies to nodes that are down or isolated. It cannot be undone,
even by "parley heal", "parley up" or a restore. If it is interrupted, the
next command finishes it. Certificates still expire in real time.

Like other faults, it works on clusters created by "parley up", and requires
the whole cluster's directory.

Exit status:
  0  the clocks were advanced, even if nothing could be recorded yet
  2  invalid arguments, faults are not allowed, or no deadline was found
  3  the clocks could not be advanced`
