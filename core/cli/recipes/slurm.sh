#!/bin/sh
# sh slurm.sh SEEDS [OPTIONS OF EXPLORE]
set -eu
: "${1:?Give the seeds, such as v5:0..1000000.}"
kvraft-lab --version >&2 # without the command, stop before the job waits in the queue
folder=$(mktemp -d explore-XXXXXX)
cd "$folder"
echo "The results will be in $folder. To stop the job: scancel --name=$folder" >&2

cat > shard.sh <<'END'
#!/bin/sh
#SBATCH --array=1-8 --cpus-per-task=2 --mem=1G --time=1:00:00
# Slurm ends a task with TERM. Send INT instead, on which `explore` writes its results so far.
trap '' TERM
kvraft-lab explore --shard "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT" \
  --jobs "$SLURM_CPUS_PER_TASK" --out "part-$SLURM_ARRAY_TASK_ID.json" --seeds "$@" &
trap 'kill -INT $!; wait $!' TERM
wait $!
END

# A shard fails if it finds something or is lost. `merge` reports both.
sbatch --wait --job-name="$folder" shard.sh "$@" >&2 || true
# sbatch does not wait for tasks that are still ending after a cancellation or a timeout.
while [ -n "$(squeue --noheader --name="$folder")" ]; do sleep 1; done

set -- part-*.json
if [ ! -e "$1" ]; then
  cat slurm-*_1.out >&2 2> /dev/null || true
  echo "No shard has results." >&2
  exit 65
fi
kvraft-lab merge part-*.json
