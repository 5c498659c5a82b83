#!/bin/sh
# sh slurm.sh SEEDS [OPTIONS OF EXPLORE]
set -eu
: "${1:?Give the seeds, such as 0..1000000.}"
folder=$(mktemp -d explore-XXXXXX)
cd "$folder"
echo "The results will be in $folder." >&2

cat > shard.sh <<'END'
#!/bin/sh
#SBATCH --job-name=kvraft-explore --array=1-8 --cpus-per-task=2 --mem=1G --time=1:00:00
exec kvraft-lab explore --shard "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT" \
  --jobs "$SLURM_CPUS_PER_TASK" --out "part-$SLURM_ARRAY_TASK_ID.json" --seeds "$@"
END

# A shard fails if it finds something or is lost. `merge` reports both.
sbatch --wait shard.sh "$@" >&2 || true
kvraft-lab merge part-*.json
