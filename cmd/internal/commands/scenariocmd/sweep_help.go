package scenariocmd

const sweepHelp = `Runs a scenario with different inputs, and shows under which conditions each
plan passes. Lists of values give a row for each combination, and a range
shows where the outcome changes. If the seed or faults vary too, each row
has the share of runs that adopted the plan.

Examples:
  parley sweep talks.yaml --vary rule=majority,2/3 --vary veto=moscow,none
  parley sweep march-truce --direct --vary window=12h..5d
  parley sweep march-truce --runs 100 --vary seed --vary crashes=0.5/d
  parley sweep merge part-1.jsonl part-2.jsonl

FILE is a scenario file, a built-in scenario's id, or - for standard input.

Each --vary takes an input and a range (A..B) or a list of values (A,B):
  seed                        a different seed for each run
  rule=majority,2/3           the voting rule, as in "parley run --rule"
  veto=moscow,none            who has a veto; write several holders as
                              [kyiv,moscow]
  moscow.walk_away=40..80     the fewest points that Moscow accepts
  kyiv.replies_in=6h..48h     how long Kyiv takes to vote; the same delay
                              applies to all its votes in a run
  moscow.red_lines=on,off     all its red lines, or none; use red_lines.2 to
                              vary only the second
  moscow.needs=on,off         the same for its needs
  moscow.concession=0.2..5    when it concedes: late if below 1, early if
                              above 1; you can also vary concession.initial
                              and concession.over
  moscow.otherwise=consent,abstain
                              its vote on a plan that it can accept
  moscow.bargains=true,false  whether it bargains or only votes
  force=un,coalition          the term "force" in every plan that sets it;
                              use truce.force for only the plan "truce"
  truce.procedure=a,b         the plan's voting procedure
  truce.window=10d..60d       the voting window for each of the plan's
                              stages; the horizon grows with it
  crashes=0.1/d for 1h..1d    random crashes: the average number per day in
                              the whole cluster, and how long each lasts
  cuts=0.2/d for 1h..1d       random cuts of single links
  partitions=0.1/d for 1d     random network partitions into two sides

A capital's inputs need a policy in the file; they don't move scripted votes.
You can replace the capital with a group, or omit it, as in
replies_in=6h..3d. Each capital with that setting then gets its own value.
The same goes for the plan, as in window=1d,2d,5d. A range of windows has
only whole days if both its ends are whole days. Otherwise it has every
minute, or every second if an end is not a whole minute.

Without --vary, only the seed varies. It also varies if the file has random
times, bargaining, lossy links or an expectation about Raft. Otherwise every
run has the file's seed, and so the same elections, unless you add
--vary seed.

If the cases fit into --runs, each gets the same number of runs, with the
same seeds and random faults. Otherwise the sweep plays both ends of each
range, and draws the rest at random.

Faults need nodes, so leave out --direct to vary them. A rate of 0.5/d means
one fault every two days on average. Without "for", each fault is repaired
after 1h to 1d, unlike a fault in a script. For short faults, use seconds, as
in crashes=2/min for 1s..5s, with a short horizon. Random crashes and cuts
skip any node or link that already has a fault in the script.

Varying rule or veto skips the file's expectations. If a capital loses its
veto that way, or by a varied procedure, its scripted veto counts as an
objection.

If an expectation fails, the summary has a command that replays the first
such run. A shard of one run, such as --shard 30/1000, prints that run's
inputs and report, unless you add --json, --html or --out.

To split a sweep across machines, use --shard 1/8 on one, 2/8 on the next,
and so on, each with --out. "parley sweep merge" combines their .jsonl files
into the same result as a single sweep.

Exit status:
  0  all runs finished
  1  a consistency check or an expectation failed in a run; if more than the
     seed and faults vary, expectations count only with --strict
  2  invalid arguments or input file
  3  the sweep was interrupted, or a run could not finish; with --strict,
     also if the expectations were unknown in every run`
