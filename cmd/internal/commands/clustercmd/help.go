package clustercmd

const downHelp = `Stops all of a cluster's nodes on this machine and waits for them to exit.

Examples:
  parley down
  parley down --data talks

The record is kept. To restart the cluster, run "parley up --data DIR".

Exit status:
  0  the nodes were stopped, or none were running
  2  invalid arguments, or no cluster was found
  3  a node could not be stopped`

const plansHelp = `Shows the terms, votes and outcome of every plan proposed on a cluster,
and then a table of the terms that are in force.

Examples:
  parley plans
  parley plans --local --at kyiv

Exit status:
  0  success
  2  invalid arguments, or no cluster was found
  3  a technical failure, such as a lost quorum`

const termsHelp = `Shows the terms that are in force on a cluster, the agreement that each comes
from, and any contradictions between agreements.

Examples:
  parley terms
  parley terms --json

Exit status:
  0  success, even if no terms are in force
  2  invalid arguments, or no cluster was found
  3  a technical failure, such as a lost quorum`

const planHelp = `Shows a plan's current terms, each capital's vote, and the outcome so far.

Examples:
  parley plan truce
  parley plan truce --as kyiv

Exit status:
  0  success
  1  the plan was not found
  2  invalid arguments, or no cluster was found
  3  a technical failure, such as a lost quorum`

const recordHelp = `Lists all committed moves, including refused ones, from a cluster, a scenario
or a backup.

Examples:
  parley record --follow
  parley record march-truce        run a scenario and list its moves
  parley record talks.backup       check a backup and list its moves
  parley record --keep talks.yaml  save the cluster's moves as a scenario

The rows have the same format as in "parley log". MOVE is the move number, as
used by --from and "parley verify". INDEX is the position in the Raft log,
which also contains other entries. --json prints one line per move.

Reading a backup requires no keys and no running nodes.

--keep saves the moves, including unrecorded ones, and the injected faults.
It then runs the saved scenario to check that every plan ends the same way.
The cluster does not have to be running. A stored move counts as recorded
only if it is known to be committed.

--follow runs until you press Ctrl-C. If its node stops or loses the leader,
it switches to another node, and warns you if none has a leader.

Exit status:
  0  success
  1  the backup was altered or, with --keep, the file ends differently
  2  invalid arguments or input file, or no cluster was found
  3  a technical failure, such as a lost quorum`

const statusHelp = `Queries every node in a cluster, and shows the leader, each node's progress,
how many more failures the cluster can tolerate, and the state of each plan.

Examples:
  parley status
  parley status --data talks --watch

STATE is leader, follower, candidate or one of these:
  down      not responding
  paused    frozen by "parley pause"
  cut-off   running, but network faults keep it from reaching a quorum
  unknown   its API address is not known yet, or it rejects your certificate
  waiting   has not received the record yet, or may have forgotten a write
            and has not caught up; also before the cluster is created
  forked    its record differs from the other nodes' (*)
  unsaved   its data file was deleted while it was running (*)
  outdated  cannot read the latest moves; upgrade Parley on this node
  expelled  running, but no longer a member
(*) The output explains how to repair the node.

Raft columns:
  TERM      the node's Raft term
  LAST      the last log index that it has stored
  COMMIT    the last index that it knows to be committed
  APPLIED   the last index that it has applied

The record determines which capitals are members, and the Raft configuration
determines which nodes are voters ("votes" in --json). All commands and the
live view read both from the leader or, if there is none, from the node with
the longest record. If no node responds, the capitals in config.json are
listed instead. An expelled capital's node is listed only while it is running
or still a voter.

A terminal hides columns that don't fit, starting with API and PID, and hides
ROLE if all roles are the same. Piped output has every column. The first line
ends with the history id, which changes each time you restore a backup.

Exit status:
  0  at least one node responded
  1  a node is forked
  2  invalid arguments, or no cluster was found
  3  no node responded`
