#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Tiered storage, side by side with Apache Kafka 4.4.0 where Kafka can take part. RESULTS.md describes the workloads.
# Usage: bench/tiering.sh [--what "folder latency disk replica objects outage untiered"] [--turns N] [--scale S] [--against DIR] [--out DIR]
#   --what     default: all but outage and untiered
#   --turns    how often each figure is measured; the brokers take turns (default 2). disk and outage run once
#   --scale    multiplies all sizes and the length of the outage, e.g. 0.05 for a trial (default 1)
#   --against  for untiered: the distribution of another build
#   --out      folder for data, logs and figures (default bench/target/tiering/TIME). Figures are added to those that it has
# shellcheck disable=SC2317 # workloads are called by name
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="folder latency disk replica objects" turns=2 scale=1 against='' out=''
while [ $# -gt 0 ]; do
  case $1 in
  --what) what=$2 ;;
  --turns) turns=$2 ;;
  --scale) scale=$2 ;;
  --against) against=$2 ;;
  --out) out=$2 ;;
  *) sed -n '3,9s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=${out:-$here/target/tiering/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out"; out=$(cd "$out" && pwd)

"$here/setup.sh" >&2
export BENCH_LIBS=$here/target/tools LIBS=$here/target/kafka AWS_EC2_METADATA_DISABLED=true
. "$here/lib.sh"
find_distribution

n() { awk "BEGIN{printf \"%d\", $1 * $scale}"; }
segment=$(n 134217728)
((segment >= 1048576)) || { echo "--scale must be at least 0.008" >&2; exit 2; }
port=$((10000 + $$ % 90 * 100)) store_port=$((10000 + $$ % 90 * 100))
data=$out/data-$$ memory='' pid='' store_pid=''
s3=(sluice.tier.store=s3://tier "sluice.tier.s3.endpoint=http://127.0.0.1:$store_port" sluice.tier.s3.region=us-east-1
  sluice.tier.s3.path.style=true sluice.tier.s3.access.key=test sluice.tier.s3.secret.key=test-secret)
tiered=(remote.storage.enable=true "segment.bytes=$segment" file.delete.delay.ms=0)

end() { # SIGNAL PID
  [ -n "$2" ] || return 0
  kill "-$1" "$2" 2>/dev/null || return 0
  for _ in $(seq 300); do kill -0 "$2" 2>/dev/null || return 0; sleep 0.1; done
  kill -9 "$2" 2>/dev/null || true
}

# Ends all servers and removes their data. Their logs stay.
clean() {
  end KILL "$pid"; end KILL "$store_pid"
  pid='' store_pid=''
  [ ! -d "$data/cluster" ] || DATA=$data/cluster "$here/three-nodes.sh" nodes_stop KILL
  find "$data" ${memory:+"$memory"} -maxdepth 2 -name '[a-z]*.log' -exec cat {} + >>"$out/servers.log" 2>/dev/null || true
  rm -rf "$data" "$memory"
}
trap 'clean; rm -f "$out/cache-$$"' EXIT

record() { tee -a "$out/figures.jsonl" >&2; }

# Sets pid, and started to the figures of the start.
start() { # SCRIPT FOLDER SETTING..
  port=$((store_port + 1 + (port - store_port) % 90))
  started=$(IDLE_S=0 "$here/startup.sh" "$label" "127.0.0.1:$port" "$here/$1" "$port" "${@:2}")
  pid=${started##*\"pid\":}; pid=${pid%\}}
}

start_store() { # FOLDER LATENCY_MS
  mkdir -p "$data"; : >"$data/requests"
  "$JAVA" -Xmx256M -XX:+UseSerialGC "$here/../testing/fixtures/java/io/sluice/testing/FaultyS3.java" "$store_port" "$1" "$2" >>"$data/requests" &
  store_pid=$!
  disown
  until grep -q ready "$data/requests"; do kill -0 "$store_pid"; sleep 0.1; done
}

topic() { # NAME PARTITIONS SETTING..
  jrun io.sluice.bench.load.TopicTool "127.0.0.1:$port" "$1" "$2" 1 "${@:3}" >/dev/null
}

step() { # STEP TOPIC FIGURE OPTION..
  jrun io.sluice.bench.load.Tiering "step=$1" "bootstrap=127.0.0.1:$port" "topic=$2" "label=$label" "w=$3" "${@:4}"
}

workloads() { # NAMES SCALE SETTING..
  SERVER_PID=$pid WORKLOADS=$1 SCALE=$(awk "BEGIN{print $2 * $scale}") TOPIC_CONFIG=${*:3} TAG=t BENCH_LOGS=$out/logs \
    "$here/run.sh" "127.0.0.1:$port" "$label"
}

fill() { # TOPIC RECORDS BYTES
  jrun org.apache.kafka.tools.ProducerPerformance --bootstrap-server "127.0.0.1:$port" --topic "$1" --num-records "$2" \
    --record-size "$3" --throughput -1 --command-property batch.size=131072 linger.ms=5 >/dev/null
}

warm_memory() { [ "$scale" != 1 ] || fill_page_cache "$out/cache-$$"; }

start_kafka() {
  mkdir -p "$data/store"
  start kafka-peer/start.sh "$data" remote.log.storage.system.enable=true "rsm.config.dir=$data/store" \
    remote.log.storage.manager.class.name=org.apache.kafka.server.log.remote.storage.LocalTieredStorage \
    remote.log.metadata.manager.listener.name=PLAINTEXT rlmm.config.remote.log.metadata.topic.replication.factor=1 \
    rlmm.config.remote.log.metadata.topic.min.isr=1 remote.log.manager.task.interval.ms=1000 \
    log.retention.check.interval.ms=1000 log.initial.task.delay.ms=1000
}

# w2 is cut to 2.5 M records, so that each partition has three whole segments and little more.
run_folder() {
  local cpu
  for _ in $(seq "$turns"); do
    for label in sluice kafka sluice-untiered; do
      warm_memory
      if [ $label = kafka ]; then start_kafka; else start start-sluice.sh "$data" "sluice.tier.store=$data/store"; fi
      if [ $label = sluice-untiered ]; then
        workloads "w0 w2" 0.625 "segment.bytes=$segment" | record
      else
        workloads w0 0.625 "${tiered[@]}" | record
        cpu=$(SERVER_PID=$pid srv_cpu)
        workloads w2 0.625 "${tiered[@]}" local.retention.bytes=1 | record
        step evicted t-w2 w2-evicted "behind=$((segment / 1024))" "pid=$pid" "cpu=$cpu" | record
        workloads w4 0.625 | record
      fi
      clean
    done
  done
}

# The cache holds a quarter of the history, so that each pass downloads all of it.
run_latency() {
  local records turn other live=(rate=500 warmup=3 "records=$((500 * (3 + $(n 9) + 1)))")
  records=$(n 1100000) label=sluice
  start_store "$data/store" 50
  start start-sluice.sh "$data" "${s3[@]}" "sluice.tier.cache.bytes=$((2 * segment))"
  topic history 1 "${tiered[@]}" local.retention.bytes=1
  topic live 1 "${tiered[@]}"
  topic on-disk 1
  fill on-disk "$records" 1024
  fill history "$records" 1024
  step evicted history history-evicted "behind=$((segment / 1024))" | record
  for turn in 1 3 5; do step first history first "offset=$((records * turn / 8))" | record; done
  step live live warm-up "${live[@]}" >/dev/null
  for turn in $(seq "$turns"); do
    step read history history "records=$records" | record
    step live live live-alone "${live[@]}" | record
    for other in history on-disk; do
      step read $other $other-beside-live "records=$records" "seconds=$(($(n 9) + 6))" | record &
      step live live live-beside-$other "${live[@]}" | record
      wait $!
    done
  done
}

run_disk() {
  local disk records written refused
  disk=$(n 536870912) label=sluice
  records=$((disk * 10 / 10240 + 1))
  start start-sluice.sh "$data" "sluice.tier.store=$data/store" "sluice.disk.max.bytes=$disk"
  topic small 6 remote.storage.enable=true "segment.bytes=$((segment / 8 > 1048576 ? segment / 8 : 1048576))"
  written=$(step write small disk-write "records=$records" size=10240 "rate=$(awk "BEGIN{printf \"%d\", 5000 * sqrt($scale)}")" 2>"$out/disk.log")
  echo "$written" | record
  refused=${written##*:}
  step read small disk-read "records=$((records - ${refused%\}}))" | record
}

# Nothing is evicted, so the leader has all records, and the size of the new replica is what it has copied.
run_replica() {
  local turn
  label=sluice port=$((store_port + 95))
  BROKER=sluice PORT=$port DATA=$data/cluster TIER_STORE=$data/store "$here/three-nodes.sh" nodes_start
  topic large 1 "${tiered[@]}"
  step move large placed replicas=1 >/dev/null
  fill large "$(n 490000)" 10240
  step uploaded large large-uploaded "behind=$((segment / 10240))" | record
  for turn in $(seq "$turns"); do step move large replica "replicas=1,$((2 + turn % 2))" | record; done
}

# Both nodes write their objects to a folder in memory, and then read it as a bucket, whose requests can be counted.
run_objects() {
  local turn objects
  memory=$(mktemp -d /dev/shm/sluice-objects.XXXXXX)
  for objects in 10 "$(n 100000)"; do
    label=$objects
    start start-sluice.sh "$memory/$objects" "sluice.tier.store=$memory/store"
    topic many 1 remote.storage.enable=true internal.segment.bytes=200 local.retention.bytes=1 retention.ms=-1
    step objects many written "records=$((objects + 1))" >/dev/null
    end TERM "$pid"
  done
  echo "{\"label\":\"both\",\"w\":\"objects\",\"segments_in_store\":$(find "$memory/store" -name '*.segment' | wc -l)}" | record
  start_store "$memory/store" 0
  for turn in $(seq $((2 * turns))); do
    for objects in 10 "$(n 100000)"; do
      label=$objects
      : >"$data/requests"
      start start-sluice.sh "$memory/$objects" "${s3[@]}"
      echo "${started/\"startup\"/\"objects-start\"}" | record
      step lookup many lookup "offset=$((objects * turn / (2 * turns + 1)))" "log=$data/requests" | record
      end TERM "$pid"
    done
  done
}

run_outage() {
  local seconds records
  seconds=$(n 600) label=sluice
  records=$((200 * (seconds + 30)))
  start_store "$data/store" 0
  start start-sluice.sh "$data" "${s3[@]}"
  topic steady 1 remote.storage.enable=true segment.bytes=1048576 local.retention.bytes=1048576
  step live steady outage rate=200 warmup=5 "records=$records" | record &
  local traffic=$!
  until grep -q 'PUT.*\.segment' "$data/requests"; do kill -0 "$traffic"; sleep 0.2; done
  sleep 1
  end KILL "$store_pid"
  sleep "$seconds"
  start_store "$data/store" 0
  step evicted steady outage-caught-up behind=2048 | record
  wait "$traffic"
  step read steady outage-read "records=$records" | record
}

run_untiered() {
  [ -x "$against/bin/sluice" ] || { echo "untiered needs --against DISTRIBUTION" >&2; exit 2; }
  local own=$DISTRIBUTION order=(this other)
  for _ in $(seq "$turns"); do
    order=("${order[1]}" "${order[0]}") # the machine treats the first and the second of a pair differently
    for label in "${order[@]}"; do
      warm_memory
      DISTRIBUTION=$([ "$label" = this ] && echo "$own" || echo "$against") start start-sluice.sh "$data"
      echo "$started" | record
      workloads "w0 w2 w4 w8" 0.25 | record
      clean
    done
  done
}

for workload in $what; do
  declare -F "run_$workload" >/dev/null || { echo "unknown workload $workload" >&2; exit 2; }
  echo "$workload" >&2
  "run_$workload"
  clean
done
"$here/tiering-table.py" "$out/figures.jsonl" | tee "$out/table.md"
echo "figures in $out" >&2
