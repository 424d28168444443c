#!/bin/sh
#SBATCH --job-name=ferry
#SBATCH --array=1-4
#SBATCH --cpus-per-task=1
#SBATCH --time=10
#SBATCH --requeue

# Runs a sweep in four shards on Slurm. Save ferry.yaml from docs/scenarios/sweep.md in a directory
# that all compute nodes share, and submit from there, with parley in your PATH:
#
#   sbatch --wait sweep.sbatch
#   parley sweep merge parts/part-*.jsonl
#
# If a shard fails or runs out of time, its slurm-*.out says why. Submit the script again.

mkdir -p parts
parley sweep ferry.yaml --direct --vary trips=few,many --vary island.walk_away=30..90 \
  --workers "$SLURM_CPUS_PER_TASK" --shard "$SLURM_ARRAY_TASK_ID/4" \
  --out "parts/part-$SLURM_ARRAY_TASK_ID.jsonl" --resume
