#!/bin/sh
# sh stages.sh STAGE FOLDER   checks each saved file in FOLDER up to STAGE, and prints a table
# Node lets a file read only itself: it can write nothing, and start no program.
set -eu
export LC_ALL=C

if [ $# != 2 ] || [ ! -d "$2" ]; then
  echo "stages.sh: expected a stage and a folder, such as: once submissions" >&2
  exit 64
fi
kvraft-lab test --stage "$1" --list -- node > /dev/null
confined=--permission
node "$confined" -e 0 2> /dev/null || confined=--experimental-permission
work=$(cd "$(mktemp -d)" && pwd -P)
trap 'rm -r "$work"' EXIT
trap 'exit 130' INT TERM

row='
const objects = fs.readFileSync(0, "utf8").split("\n").filter(Boolean).map((line) => JSON.parse(line));
const { verdict = "none", passed = [], given = [], error } = objects.find(({ type }) => type === "summary") ?? {};
const stop = objects.find(({ text }) => text !== undefined);
const details = [given.length > 0 && "on our Raft", stop && `${stop.check}: ${stop.text}`, error].filter(Boolean);
const cells = [verdict, passed.length, process.env.NAME, details.join("; ")];
console.log(cells.map((cell) => String(cell).replace(/\p{Cc}/gu, " ")).join("\t"));'

printf 'verdict\tstages\tsubmission\tdetails\n'
for file in "$2"/*; do
  [ -f "$file" ] || continue
  cp -f "$file" "$work/raft.mjs"
  # The exit code says less than the summary.
  kvraft-lab test --stage "$1" --json --out "$work/raft.jsonl" -- \
    env -i "PATH=$PATH" node "$confined" "--allow-fs-read=$work/raft.mjs" "$work/raft.mjs" < /dev/null |
    NAME=${file##*/} node -e "$row"
done
