#!/bin/sh
# Runs a program with five seeds, and prints the points for the plan's last version, as in seeds.tsv.
# It needs jq, and the files ferry.yaml and port.sh from docs/engineers/protocol.md.
#
# Count the points only in rows that say "adopted": in the others, they are those of a version that
# was not agreed. Leave out rows with status 3, where a program failed.
# "--on direct" is faster; leave it out if the script has faults.
for seed in 1 2 3 4 5; do
  parley run ferry.yaml --allow-programs --patience 2m --on direct --seed "$seed" --json
done | jq --slurp --raw-output '
  ["seed", "status", "outcome", "island", "port"],
  (.[] | .bargaining[0].last.points as $points | [.seed, .status, .plans[0].outcome, $points.island, $points.port])
  | @tsv'
