#!/bin/sh
# In a folder with kvraft-tap.go and submissions/, which has a folder for each student:
#   sh class.sh RESULTS LAB I/N [FLAGS OF THE HUNT]   hunts share I of N in each student's folder LAB, and prints its table
#   sh class.sh RESULTS                               prints the table of the whole class; exits with 1 if a result is missing
set -eu
export LC_ALL=C # every machine must list the students in the same order

# What the tap says if the compiler, the go command or the parser refuses a submission.
unbuilt='^kvraft-tap: (the tests were not built|go test cannot build|go: |.*\.go:[0-9]+:[0-9]+: )'

fail() {
  echo "class.sh: $1" >&2
  exit 64
}

hunt() {
  mkdir -p "$out"
  # The exit code says less than the summary. The later of two equal flags counts.
  (cd "submissions/$name/$lab" && exec "$tools/kvraft-tap" -hunt -json -o "$out" -seeds 1000 -for 10m "$@") \
    < /dev/null > "$out/hunt.jsonl" 2> "$out/log.txt" || true
}

# member TYPE NAME prints that member of the objects of that type, separated by commas.
member() {
  sed -En "/^\{\"type\":\"$1\"/s/.*\"$2\":(\[[^]]*|[^,]*).*/\1/p" "$out/hunt.jsonl" | tr -d '["' | awk '!seen[$0]++' | paste -sd, -
}

row() {
  verdict=missing runs='' details=''
  if [ -f "$out/hunt.jsonl" ]; then
    verdict=$(member summary verdict) runs=$(member summary runs) details=$(member finding kind)
    unwritten=$(member summary unwritten)
    if [ -z "$verdict" ]; then
      verdict=none
      if grep -Eq "$unbuilt" "$out/log.txt"; then verdict=unbuilt; fi
    elif [ -n "$unwritten" ]; then
      details="${details:+$details; }without $unwritten"
      if [ "$verdict" = clean ]; then verdict=partial; fi
    fi
  fi
  if [ "$verdict" = missing ]; then code=1; fi
  printf '%s\t%s\t%s\t%s\n' "$verdict" "${runs:-0}" "$name" "$details"
}

[ $# = 1 ] || [ $# -ge 3 ] || fail "expected RESULTS LAB I/N, such as: results src/raft 1/1"
case $1 in /*) results=$1 ;; *) results=$PWD/$1 ;; esac
lab='' share=1 shares=1
if [ $# != 1 ]; then
  lab=${2:-.} share=${3%/*} shares=${3#*/}
  if ! echo "$3" | grep -Eqx '[1-9][0-9]*/[1-9][0-9]*' || [ "$share" -gt "$shares" ]; then
    fail "found \"$3\"; expected a share such as 1/1 or 3/8"
  fi
  shift 3
  tools=$(mktemp -d)
  trap 'rm -r "$tools"' EXIT
  trap 'exit 130' INT TERM # the tap catches Ctrl-C, so the loop would go on
  go build -o "$tools/kvraft-tap" kvraft-tap.go
fi

printf 'verdict\truns\tsubmission\tdetails\n'
count=0 code=0
for folder in submissions/*/; do
  [ -d "$folder" ] || fail "submissions/ has no folder of a student"
  name=$(basename "$folder")
  out=$results/$name count=$((count + 1))
  if [ $(((count - 1) % shares + 1)) = "$share" ]; then
    if [ -n "$lab" ]; then hunt "$@"; fi
    row
  fi
done
exit $code
