#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# The fraud check of examples/fraud. Each part gets a new node, and fails if an alert is wrong.
# Usage: [DISTRIBUTION=DIR] bench/fraud.sh [latency] [burst] [--duration N] [--warm-up N] [--rate N] [--patterns N] [--seed N] [-D KEY=VALUE]
#   latency     1,000 logins and 50 patterns a second, for 60 seconds after 30 to warm up
#   burst       200,000 logins and 500 patterns a second, for 60 seconds
#   -D          a setting of the node
# The other options replace the figures of a part.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
parts=() options=() settings=()
while [ $# -gt 0 ]; do
  case $1 in
  latency | burst) parts+=("$1") ;;
  --duration | --warm-up | --rate | --patterns | --seed) options+=("$1" "$2") && shift ;;
  -D) settings+=("$2") && shift ;;
  *) sed -n '3,8s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift
done
[ ${#parts[@]} -gt 0 ] || parts=(latency burst)
out=$here/target/fraud/$(date +%Y%m%d-%H%M%S)
mkdir -p "$out"

export BENCH_LIBS=$out
. "$here/lib.sh"
. "$here/three-nodes.sh"
find_distribution
export SLUICE_HOME=$DISTRIBUTION
launch=$here/../examples/fraud/launch
"$launch" --compile

PORT=$((20000 + $$ % 2000)) DATA=$out/data-$$
export HTTP_PORT=$((PORT + 2000))
trap 'nodes_stop TERM; rm -rf "$DATA"' EXIT

# What a process has used since it started.
usage() { # NAME PID
  echo "$1: $(SERVER_PID=$2 srv_cpu) s of CPU, peak RSS $(awk '/^VmHWM/{print int($2 / 1024)}' "/proc/$2/status") MiB"
}

measure() { # PART
  local load=(--rate 1000 --patterns 50 --warm-up 30) node TIMEFORMAT='load: %U s of user and %S s of system CPU'
  if [ "$1" = burst ]; then
    load=(--rate 200000 --patterns 500)
    # With the JVM's own limits, compiling the producer takes as much CPU as sending.
    export FRAUD_JAVA_OPTS='-XX:TieredStopAtLevel=4 -XX:InlineSmallCode=1000 -XX:FreqInlineSize=100'
  fi
  node=$(<"$(pid_file 1)")
  echo "== $1"
  time "$launch" --kafka "127.0.0.1:$PORT" --http "127.0.0.1:$HTTP_PORT" --duration 60 "${load[@]}" "${options[@]}"
  usage node "$node"
  usage "SQL process" "$(pgrep -P "$node")"
}

for part in "${parts[@]}"; do
  mkdir "$DATA"
  "$here/start-sluice.sh" "$PORT" "$DATA/1" "${settings[@]}" >"$(pid_file 1)"
  for _ in $(seq 600); do grep -qs ' ready: ' "$DATA/1/stdout.log" && break; sleep 0.1; done
  measure "$part" 2>&1 | tee -a "$out/figures.txt"
  nodes_stop TERM
  cp "$DATA/1/data/logs/sql.log" "$out/$part-sql.log"
  rm -rf "$DATA"
done
