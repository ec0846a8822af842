#!/usr/bin/env bash
# record-pending.sh [RUNS]: records and compares each lab and wrong attempt that lacks a current recording, RUNS at a time.
set -euo pipefail
runs=${1:-2}
export logs=test-results/real-labs

lab() { node tools/run.mjs tools/recorder/record-lab.ts "$@"; }

# A failed run doesn't stop the others.
record() {
  if lab "$1" &> "$logs/$1.log"; then lab compare "$1"; else echo "$1: failed, see $logs/$1.log"; fi
  return 0
}

export -f lab record
mkdir -p "$logs"
lab pending | xargs --no-run-if-empty --max-procs "$runs" --max-args 1 bash -c 'record "$0"'
