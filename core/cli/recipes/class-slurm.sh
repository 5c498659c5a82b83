#!/bin/sh
# sbatch --wait class-slurm.sh RESULTS LAB [FLAGS OF THE HUNT], in the folder of class.sh
#SBATCH --array=1-8 --cpus-per-task=2 --mem=4G --time=2:00:00
set -eu
results=$1 lab=$2
shift 2
exec sh class.sh "$results" "$lab" "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT" -jobs "$SLURM_CPUS_PER_TASK" "$@"
