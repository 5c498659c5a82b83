#!/bin/sh
# sh kubernetes.sh, in the folder of kubernetes.yaml
set -eu
job=$(kubectl create -f kubernetes.yaml -o 'jsonpath={.metadata.name}')
mkdir "$job"
cd "$job"
echo "The results will be in $job." >&2

while :; do
  state=$(kubectl get job "$job" -o 'jsonpath={.status.conditions[*].type}')
  case $state in *Complete* | *Failed*) break ;; esac
  sleep 10
done

# A pod prints its results as one line of JSON. Its name is JOB-INDEX-RANDOM.
for pod in $(kubectl get pods -l "job-name=$job" --field-selector status.phase=Succeeded -o name); do
  name=${pod%-*}
  results=$(kubectl logs "$pod" | grep '^{') || continue
  printf '%s\n' "$results" > "part-${name##*-}.json"
done
kvraft-lab merge part-*.json
