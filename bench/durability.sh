#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# What forcing costs: Sluice with its defaults, beside Apache Kafka 4.4.0 with its defaults and with flush.messages=1.
# Usage: bench/durability.sh [--what "one three slow start"] [--brokers "sluice kafka kafka-forced"] [--workloads "w2 w4 w7 w5"] [--runs N] [--scale S] [--out DIR]
#   --what       one, three: the workloads of run.sh on so many nodes, with the kernel's writeback and the bytes that reach the disk
#                slow: Sluice on a disk that takes 2 ms for a force, with 10,000 records/s on 10 and on 1,000 partitions
#                start: the start of Sluice after kill -9 and after a power cut, both under full load. It needs root and loop devices
#   --runs       each broker is started afresh in every run (default 3)
#   --scale      multiplies the number of records (default 0.5)
#   --out        folder for results and every tool's own output (default bench/target/durability/TIME)
# Needs a built distribution and a C compiler. Everything else on the machine spoils the figures.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="one three slow start" brokers="sluice kafka kafka-forced" workloads="w2 w4 w7 w5" runs=3 scale=0.5 out=
while [ $# -gt 0 ]; do
  case $1 in
  --what) what=$2 ;;
  --brokers) brokers=$2 ;;
  --workloads) workloads=$2 ;;
  --runs) runs=$2 ;;
  --scale) scale=$2 ;;
  --out) out=$2 ;;
  *) sed -n '3,11s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=${out:-$here/target/durability/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out"; out=$(cd "$out" && pwd)

"$here/setup.sh" >&2
export BENCH_LIBS=$here/target/tools LIBS=$here/target/kafka
. "$here/lib.sh"
. "$here/three-nodes.sh"
find_distribution
export BROKER PORT=$((20000 + $$ % 5000)) DATA=$out/data
trap 'nodes_stop KILL; ! mountpoint -q "$DATA/1" || umount "$DATA/1"; rm -rf "$DATA"' EXIT

fresh() {
  nodes_stop KILL
  rm -rf "$DATA"
  mkdir -p "$DATA"
  PORT=$((PORT + 3))
}

one_node() {
  case $BROKER in
  sluice) "$here/start-sluice.sh" "$PORT" "$DATA/1" ;;
  kafka) "$here/kafka-peer/start.sh" "$PORT" "$DATA/1" ;;
  esac >"$(pid_file 1)"
  await_answer 1
}

writes() { # NODES LABEL
  local config=
  BROKER=${2%-forced}
  [ "$BROKER" = "$2" ] || config=flush.messages=1
  fresh
  # shellcheck disable=SC2119 # The nodes run with their defaults.
  if [ "$1" = 1 ]; then one_node; else nodes_start; fi
  fill_page_cache "$DATA/cache"
  DISK=$out RF=$1 TOPIC_CONFIG=$config SCALE=$scale WORKLOADS="w0 $workloads" SERVER_PID=$(pids) BENCH_LOGS=$out/logs-$1 \
    "$here/run.sh" "127.0.0.1:$PORT" "$2" | sed "s/^{/{\"nodes\":$1,/"
}

slow() {
  local partitions
  cc -O2 -Wall -Werror -shared -fPIC -pthread -o "$out/slow-forces.so" "$here/slow-forces.c"
  for partitions in 10 1000; do
    fresh
    LD_PRELOAD=$out/slow-forces.so FORCES_FILE=$DATA/forces "$here/start-sluice.sh" "$PORT" "$DATA/1" >"$(pid_file 1)"
    await_answer 1
    jrun io.sluice.bench.load.TopicTool "127.0.0.1:$PORT" keyed $partitions 1 >/dev/null
    echo "{\"label\":\"sluice\",\"nodes\":1,\"w\":\"slow-$partitions\",$(
      jrun io.sluice.bench.load.KeyedLoad "127.0.0.1:$PORT" keyed $partitions 10000 "${WARMUP_S:-30}" "${MEASURED_S:-45}" "$DATA/forces")}"
  done
}

await_ready() {
  until grep -qs ' ready: ' "$DATA/1/stdout.log"; do kill -0 "$(<"$(pid_file 1)")" && sleep 0.02 || return; done
}

start_after() { # kill or cut
  local began load
  fresh
  mkdir "$DATA/1"
  mkfs.ext4 -q "$DATA/image" 32G >&2
  mount -o loop "$DATA/image" "$DATA/1"
  "$here/start-sluice.sh" "$PORT" "$DATA/1" >"$(pid_file 1)"
  await_ready
  jrun io.sluice.bench.load.TopicTool "127.0.0.1:$PORT" load 1000 1 >/dev/null
  timeout 40 "$JAVA" -Xmx512M -cp "$CP" org.apache.kafka.tools.ProducerPerformance --bootstrap-server "127.0.0.1:$PORT" --topic load \
    --num-records 100000000 --record-size 1024 --throughput -1 >"$out/start-$1.log" 2>&1 &
  load=$!
  sleep 20
  if [ "$1" = cut ]; then
    kill -STOP "$(<"$(pid_file 1)")"
    "$here/../testing/system/cut-power.py" "$DATA/1" "$DATA/image"
  fi
  kill "$load"
  nodes_stop KILL
  if [ "$1" = cut ]; then
    umount "$DATA/1"
    mount -o loop "$DATA/image" "$DATA/1"
  fi
  rm -f "$DATA/1/stdout.log"
  began=$(date +%s%3N)
  SLUICE_JAVA_OPTS=$([ "$1" = kill ] || echo -Dsluice.boot.id=after-cut) "$here/start-sluice.sh" "$PORT" "$DATA/1" >"$(pid_file 1)"
  await_ready
  echo "{\"label\":\"sluice\",\"nodes\":1,\"w\":\"start-$1\",\"start_ms\":$(($(date +%s%3N) - began))}"
  nodes_stop KILL
  umount "$DATA/1"
}

for _ in $(seq "$runs"); do
  for part in $what; do
    case $part in
    one) for broker in $brokers; do writes 1 "$broker"; done ;;
    three) for broker in $brokers; do writes 3 "$broker"; done ;;
    slow) slow ;;
    start) start_after kill; start_after cut ;;
    *) echo "unknown part $part" >&2; exit 2 ;;
    esac >>"$out/figures.jsonl"
  done
done
"$here/durability-table.py" "$out/figures.jsonl"
