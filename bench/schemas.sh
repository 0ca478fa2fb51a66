#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# What the schema registry costs on one node.
# Usage: bench/schemas.sh [--what "check decode registry startup"] [--against DISTRIBUTION] [--rounds N] [--scale X] [--out DIR]
#   --what     check: producing with and without the check of ids; decode: Avro to JSON on one core, and for 1,000 subscribers
#              registry: registering and loading 10,000 and 100,000 schemas; startup: start and memory of a node without schemas
#   --against  the folder of another distribution, with which startup takes turns
#   --rounds   measured turns; check gets five times as many (4)
#   --scale    multiplies records, subscribers, schemas and seconds; at most 1 (1)
#   --out      folder for results (default bench/target/schemas/TIME)
# Other work on the machine spoils the times.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="check decode registry startup" against='' rounds=4 scale=1 out=
while [ $# -gt 0 ]; do
  case $1 in
  --what) what=$2 ;;
  --against) against=$2 ;;
  --rounds) rounds=$2 ;;
  --scale) scale=$2 ;;
  --out) out=$2 ;;
  *) sed -n '3,11s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
[ -z "$against" ] || [ -x "$against/bin/sluice" ] || { echo "--against: there is no $against/bin/sluice" >&2; exit 2; }
out=${out:-$here/target/schemas/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out/classes"; out=$(cd "$out" && pwd)

export BENCH_LIBS=$out
. "$here/lib.sh"
. "$here/three-nodes.sh"
find_distribution
javac -proc:none -cp "$DISTRIBUTION/lib/*" -sourcepath "$here/src/main/java" -d "$out/classes" \
  "$here"/src/main/java/io/sluice/bench/{schemas/*,load/Probe}.java

PORT=$((20000 + $$ % 2000)) DATA=$out/data-$$
export HTTP_PORT=$((PORT + 2000))

n() { awk "BEGIN{x = $1*$scale; printf \"%d\", x < 1 ? 1 : x}"; }
record() { tee -a "$out/figures.jsonl" >&2; }

load() { # PROGRAM name=value..
  "$JAVA" -Xmx1g -XX:+UseParallelGC -Dio.netty.leakDetection.level=disabled -Dlogback.configurationFile="$here/ways-logback.xml" \
    -cp "$out/classes:$DISTRIBUTION/lib/*" "io.sluice.bench.schemas.$1" "address=127.0.0.1:$HTTP_PORT" "${@:2}" \
    2>>"$out/load.err" | record || { echo "$1 failed: see $out/load.err" >&2; exit 1; }
}

start() { # returns at the ready line
  rm -f "$DATA/1/stdout.log"
  "$here/start-sluice.sh" "$PORT" "$DATA/1" >"$(pid_file 1)"
  for _ in $(seq 3000); do grep -qs ' ready: ' "$DATA/1/stdout.log" && return; sleep 0.02; done
  echo "the broker does not start: see $DATA/1" >&2; exit 1
}

reset() {
  nodes_stop KILL
  rm -rf "$DATA"
  mkdir "$DATA"
}

check() {
  [[ $scale == 0.* ]] || fill_page_cache "$out/cache"
  start
  load IdCheck "port=$PORT" "pid=$(cat "$(pid_file 1)")" "warmup=$(n 5)" "rounds=$((rounds * 5))" "batches=$(n 2400)"
}

decode() {
  ( # the collector and the compiler share the one core
    taskset -pc "$(awk -F'[\t,-]' '/^Cpus_allowed_list/{print $2}' /proc/self/status)" "$BASHPID" >/dev/null
    load Decoding "rounds=$rounds" "batches=$(n 20000)"
  )
  start
  load SharedDecoding "subscribers=$(n 1000)" "batches=$(n 200)"
}

restart() { # SCHEMAS
  local began ready
  nodes_stop TERM
  began=$(date +%s%3N)
  start
  ready=$(date +%s%3N)
  until curl -sf -o /dev/null --max-time 60 "http://127.0.0.1:$HTTP_PORT/schemas/ids/$1"; do
    [ $(($(date +%s%3N) - ready)) -lt 60000 ] || { echo "schema $1 is not loaded: see $DATA/1" >&2; exit 1; }
    sleep 0.02
  done
  printf '{"label":"%d","w":"load","ready_ms":%d,"last_schema_ms":%d}\n' "$1" $((ready - began)) $(($(date +%s%3N) - began)) | record
}

registry() {
  local from=0 to
  start
  for to in 1 "$(n 10000)" "$(n 100000)"; do
    load Registrations "from=$from" "to=$to"
    for _ in $(seq "$rounds"); do restart "$to"; done
    from=$to
  done
}

start_once() { # LABEL DISTRIBUTION
  local line
  line=$(DISTRIBUTION=$2 SETTLE_S=$(n 3) IDLE_S=1 "$here/startup.sh" "$1" "127.0.0.1:$PORT" "$here/start-sluice.sh" "$PORT" "$DATA/1")
  tr -d '}' <<<"${line##*:}" >"$(pid_file 1)"
  record <<<"$line"
  reset
}

startup() {
  for _ in $(seq "$rounds"); do
    start_once this "$DISTRIBUTION"
    [ -z "$against" ] || start_once other "$against"
  done
}

trap 'nodes_stop KILL; rm -f "$out/cache"' EXIT
reset
for part in $what; do
  echo "$part, after $SECONDS s" >&2
  case $part in
  check | decode | registry | startup) "$part"; reset ;;
  *) echo "unknown part $part" >&2; exit 2 ;;
  esac
done
"$here/schemas-table.py" "$out/figures.jsonl" | tee "$out/table.md"
echo "figures and table in $out" >&2
