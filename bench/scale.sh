#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Sluice at ten times the usual size. Prints one JSON line for each measurement. RESULTS.md describes the parts.
# Usage: bench/scale.sh [--what "connections partitions replicas nodes heap"] [--sizes "1 10"] [--collectors "G1 Parallel"] [--out DIR]
#   --sizes       multiples of 5,000 partitions on one node, and of 1,000 with three replicas
#   --collectors  for heap, which needs 12 GB of memory
#   --out         folder for figures and logs (default bench/target/scale/TIME)
# shellcheck disable=SC2317 # parts are called by name
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="connections partitions replicas nodes heap" sizes="1 10" collectors="G1 Parallel" out=''
while [ $# -gt 0 ]; do
  case $1 in
  --what) what=$2 ;;
  --sizes) sizes=$2 ;;
  --collectors) collectors=$2 ;;
  --out) out=$2 ;;
  *) sed -n '3,7s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=${out:-$here/target/scale/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out"; out=$(cd "$out" && pwd)

"$here/setup.sh" >&2
export BENCH_LIBS=$here/target/tools
. "$here/lib.sh"
find_distribution

port=$((10000 + $$ % 90 * 100)) data=$out/data-$$ pids=() settings=()
clean() {
  [ ${#pids[@]} -eq 0 ] || kill -9 "${pids[@]}" 2>/dev/null || true
  for pid in "${pids[@]}"; do await_end "$pid"; done
  cat "$data"/*/stdout.log >>"$out/servers.log" 2>/dev/null || true
  rm -rf "$data"
  pids=() settings=()
}
trap clean EXIT

await_end() { while kill -0 "$1" 2>/dev/null; do sleep 0.05; done; }

record() { tee -a "$out/figures.jsonl"; }

figure() { # NAME KEY VALUE
  echo "{\"label\":\"$label\",\"w\":\"$1\",\"$2\":$3}" | record
}

launch() { # NODE
  mkdir -p "$data/$1"; : >"$data/$1/stdout.log"
  pids[$1]=$("$here/start-sluice.sh" $((port + $1)) "$data/$1" "node.id=$1" "sluice.cluster.listen=127.0.0.1:$((port + 50 + $1))" "${settings[@]}")
}

await_ready() { # NODE..
  local node
  for node; do
    until grep -q ' ready: ' "$data/$node/stdout.log"; do
      kill -0 "${pids[node]}" || { echo "node $node does not start: see $out/servers.log" >&2; exit 1; }
      sleep 0.05
    done
  done
}

voters() { # COUNT
  settings=("sluice.cluster.voters=$(seq -s, "$1")" "sluice.cluster.seeds=$(seq -s, -f '127.0.0.1:%g' $((port + 51)) $((port + 50 + $1)))")
}

step() { # STEP NAME OPTION..
  "$JAVA" -Xmx2g -XX:+UseParallelGC -Dlog4j2.configurationFile="$here/log4j2.properties" -cp "$CP" io.sluice.bench.load.ManyPartitions \
    "bootstrap=127.0.0.1:$((port + 1))" "label=$label" "partitions=$partitions" "step=$1" "w=$2" "${@:3}" | record
}

memory() { # of node 1
  figure memory rss_mb "$(SERVER_PID=${pids[1]} srv_rss)"
  figure memory live_heap_mb "$(jcmd "${pids[1]}" GC.class_histogram | tee "$out/$label.classes" | awk 'END{printf "%.1f", $3 / 1e6}')"
  figure memory open_files "$(find "/proc/${pids[1]}/fd" -mindepth 1 | wc -l)"
}

restart() { # SIGNAL NODE
  local began=$EPOCHREALTIME
  kill "-$1" "${pids[$2]}" 2>/dev/null || true
  await_end "${pids[$2]}"
  [ "$1" = KILL ] || figure stop seconds "$(awk "BEGIN{print $EPOCHREALTIME - $began}")"
  cat "$data/$2/stdout.log" >>"$out/servers.log"
  began=$EPOCHREALTIME
  launch "$2"
  await_ready "$2"
  figure "start-after-$1" seconds "$(awk "BEGIN{print $EPOCHREALTIME - $began}")"
}

# Each connection has sent ApiVersions.
run_connections() (
  trap clean EXIT
  label=connections-0
  launch 1; await_ready 1
  memory
  label=connections-5000
  for _ in $(seq 5000); do
    exec {socket}<>"/dev/tcp/127.0.0.1/$((port + 1))"
    printf '\0\0\0\12\0\22\0\0\0\0\0\1\0\0' >&"$socket"
  done
  memory
)

run_partitions() {
  for size in $sizes; do
    partitions=$((size * 5000)) label=one-node-$((size * 5000))
    launch 1; await_ready 1
    step create create
    step fill fill
    memory
    restart KILL 1
    step serve check
    restart TERM 1
    step serve check
    clean
  done
}

run_replicas() {
  for size in $sizes; do
    partitions=$((size * 1000)) label=three-nodes-$((size * 1000))
    voters 3
    for node in 1 2 3; do launch $node; done
    await_ready 1 2 3
    step create create replicas=3
    step fill fill
    memory
    step serve failover "kill=${pids[3]}"
    restart KILL 3
    clean
  done
}

# With five voters and five replicas, any two nodes may fail.
# Nine young JVMs overload a small machine, so they get no second compiler and more patience. A killed node is still noticed by its port.
run_nodes() {
  partitions=900 label=nine-nodes
  voters 5
  settings+=(sluice.cluster.heartbeat.interval.ms=1000 sluice.cluster.heartbeat.pause.ms=30000)
  for node in $(seq 9); do
    SLUICE_JAVA_OPTS="-Xmx128m -XX:TieredStopAtLevel=1 ${SLUICE_JAVA_OPTS:-}" launch "$node"
    case $node in 5) await_ready 1 2 3 4 5 ;; [6-9]) await_ready "$node" ;; esac # a new cluster needs all its voters
  done
  step create create replicas=5
  step fill fill
  memory
  step serve failover "kill=${pids[2]},${pids[3]}"
  clean
}

# Node 3 has a heap of 8 GB, half of it live.
run_heap() {
  local collector
  echo 'Premain-Class: io.sluice.bench.load.Ballast' >"$out/manifest"
  jar --create --file "$out/ballast.jar" --manifest "$out/manifest" -C "$BENCH_LIBS/classes" io/sluice/bench/load/Ballast.class
  for collector in $collectors; do
    partitions=30 label=$collector
    voters 3
    launch 1; launch 2
    SLUICE_JAVA_OPTS="-Xmx8g -XX:+Use${collector}GC -Xlog:gc:file=$out/$collector.gc -javaagent:$out/ballast.jar=4096 ${SLUICE_JAVA_OPTS:-}" launch 3
    await_ready 1 2 3
    step create create replicas=3
    step fill fill
    for _ in $(seq 120); do
      [ "$(SERVER_PID=${pids[*]} srv_ended)" = 0 ] || break
      sleep 1
    done
    sleep 5 # a pause is logged when it ends
    figure heap declared_dead "$(SERVER_PID=${pids[*]} srv_ended)"
    figure heap longest_pause_ms "$(awk '/Pause/ && $NF + 0 > longest {longest = $NF + 0} END{print longest}' "$out/$collector.gc")"
    clean
  done
}

for part in $what; do
  declare -F "run_$part" >/dev/null || { echo "unknown part $part" >&2; exit 2; }
  "run_$part"
done
echo "figures in $out" >&2
