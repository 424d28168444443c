package admincmd

const backupHelp = `Saves a cluster's record to a file and checks that the backup is complete. To
restore it, use "parley restore".

Examples:
  parley backup -o talks.backup
  parley backup -o talks.backup --local --at kyiv

The backup has no keys. Keep a private copy of each member's signing.key.

An existing backup is replaced only if the new one has all its moves.
Otherwise the old file is kept as FILE.replaced-TIMESTAMP.

Exit status:
  0  the backup was saved
  2  invalid arguments, or FILE cannot be created or replaced
  3  a technical failure, such as a lost quorum`

const benchHelp = `Measures how many moves per second Parley commits, compared with bare Raft.

Examples:
  parley bench
  parley bench --capitals 3 --through followers

Two clusters run in turn, both on disk and with TLS. In one, Parley commits
signed moves; in the other, bare hashicorp/raft commits the same bytes. The
result is the median ratio of their throughputs over all rounds.

Parley's clients are spread across all nodes, while bare Raft's connect to
the leader. With "--through followers", Parley's clients connect only to
followers, which forward every move to the leader.

Other programs can skew the result. Close them first, or run more rounds.

Exit status:
  0  the benchmark finished
  2  invalid arguments, or the data directory cannot be created
  3  the benchmark could not finish`

const contextHelp = `Saves a capital and its directory as a named context, so that you can leave
out --as and --data.

Examples:
  parley context set kyiv --as kyiv --data talks
  parley context use kyiv
  parley context list

All cluster commands use the current context. They also accept the flags
below, and --context NAME (PARLEY_CONTEXT) to select another context. Flags
override environment variables, and both override the context.

Exit status:
  0  success
  2  invalid arguments, or the contexts cannot be read or saved`

const initHelp = `Creates a directory for each capital's node, ready to copy to its machine.
SCENARIO is a file or a built-in scenario. It can also be a backup, to create
the directories for "parley restore" after the old ones are lost.

Examples:
  parley init march-truce -o talks
  parley init talks.yaml --hosts hosts.txt -o talks

Each directory contains the node's configuration, keys and certificate, the
CA certificate, and the cluster's initial configuration (capitals, terms and
rules). It also contains the plans, but no briefs, limits, points, script or
comments; only DIR/scenario.yaml has the full scenario. The output lists the
shared plans.

If the file allows a value that no shared plan has, including a range of
numbers, or a shared plan has a withheld term or refers to a private draft,
the command names them and creates nothing. The same holds for an id that
says more than its title. Add --share-unlisted to let all capitals read them.
Built-in scenarios and backups need no flag.

The --hosts file has one line per capital:

` + hostsHelp + `

Exit status:
  0  the directories were created
  2  invalid arguments or input file, --share-unlisted is needed, or DIR
     already contains a cluster
  3  a technical failure`

const leaderHelp = `Prints the id of the capital whose node is the Raft leader.

Examples:
  parley leader
  parley leader --wait 1m

With --wait, it waits that long for a leader, also for nodes that have not
started yet.

Exit status:
  0  the cluster has a leader
  2  invalid arguments, or no cluster was found
  3  no known leader`

const chairHelp = `Makes a capital's node the Raft leader. The leader has no political power.

Examples:
  parley chair london

Exit status:
  0  the node is leader
  2  invalid arguments, or the node is down or cannot be leader
  3  broken links prevent the transfer, or it could not be confirmed`

const snapshotHelp = `Tells a node to write a snapshot of its record.

Examples:
  parley snapshot --as kyiv

--as selects the node. The default is the first member's node that responds.

Exit status:
  0  the snapshot was taken, or there was nothing new to store
  2  invalid arguments, or no cluster was found
  3  the node did not respond or could not write the snapshot`

const nodeHelp = `Runs one capital's node, using a config.json created by "parley init" or
"parley up".

Examples:
  parley node --config kyiv/config.json
  parley node --config kyiv/config.json --probes :9090

The node prints a line when it is ready, and runs until Ctrl-C or SIGTERM. A
leader transfers leadership before it exits. You can replace keys and
certificates while the node is running.

"--probes :PORT" accepts connections only from this machine. For Kubernetes,
use "--probes 0.0.0.0:PORT".

Exit status:
  0  the node stopped normally
  2  invalid arguments or configuration
  3  the node could not run`

const restoreHelp = `Restores the record on all nodes in --data, or only on the one selected with
--as. The nodes must be stopped.

Examples:
  parley restore talks.backup --data talks --dry-run
  parley restore talks.backup --data talks --force
  parley restore talks --data talks --without moscow,london

SOURCE is a file from "parley backup", - for such a file on standard input, a
node's data directory, or a directory containing several nodes, in which case
the longest record is used. To replace an existing record, add --force; the
old data is renamed.

A restore that would undo an expulsion shown in the replaced data is refused,
unless you name the capital with --readmit.

Restore every node, on every machine, from the same backup. The restored
record gets a new history id.

If too many nodes are permanently lost to form a quorum, list them with
--without. The others then continue without their Raft votes.

A node that was lost or not restored must start with an empty data directory,
and gets the record from the others. If --data contains old data for a node
listed in --without, that data is renamed.

--dry-run checks SOURCE and shows its contents without changing anything.
With --data, it also shows whether the signing keys match and which moves
would be dropped. It works whether or not the nodes are running.

Exit status:
  0  the record was restored or, with --dry-run, passed the checks
  2  the restore is not possible; nothing was changed
  3  only some nodes were restored; run the command again`

const rotateHelp = `Replaces a capital's certificate or signing key, or creates a new certificate
authority (CA) for the cluster.

Examples:
  parley rotate certificate --as kyiv
  parley rotate key --as kyiv
  parley rotate authority --ca new-ca

"certificate" issues a new certificate from the cluster's CA. The node picks
it up and refuses the old one, so copy capital.key and capital.crt to your
clients. The other nodes refuse the old one once they have seen the new one.

"key" records a new signing key, in a move signed with the old one. Earlier
keys stay in signing.key, so that older backups can still be restored.
After such a restore, the node records its latest key again by itself.

"authority" creates a CA in the --ca directory and explains how to deploy it.

If the command is interrupted, run it again.

Exit status:
  0  success
  1  the move that records the new key was refused
  2  invalid arguments, or a key or certificate cannot be read or written
  3  a technical failure, such as a lost quorum`

const schemaHelp = `Prints a JSON Schema that describes every key in a scenario file. Editors can
use it for completion and validation.

Examples:
  parley schema -o parley.json

To use the schema, add this line at the top of your scenario file:
  # yaml-language-server: $schema=parley.json

Exit status:
  0  success
  2  invalid arguments, or FILE cannot be written`

const verifyHelp = `Checks a backup and shows what its signatures prove. Requires no keys and no
running nodes.

Examples:
  parley verify talks.backup
  parley verify talks.backup --data talks --as kyiv

BACKUP is a file from "parley backup", or - for standard input. The output
lists each agreement and who signed it; every restore, expulsion and
admission; the key fingerprints; and how much of the record each capital
vouches for (covers with its signatures). To list the moves, run
"parley record BACKUP".

Exit status:
  0  the record is valid
  1  the record was altered, or conflicts with your own
  2  invalid arguments, or the file cannot be read as a backup`
