#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# The whole of examples/fleet on one node, and the same job on Mosquitto, a bridge, Apache Kafka 4.4.0, Kafka Streams and Connect.
# Prints one line of JSON for each interval and each result. RESULTS.md describes the parts.
# Usage: bench/fleet.sh [--what "steady stack"] [--brokers "sluice kafka"] [--trucks N] [--warmup S] [--seconds S] [--interval S]
#                       [--per-connection N] [--segment BYTES] [--commit MS] [--out DIR]
#   --what            steady: Sluice alone, for a long time; stack: both, and the ratios
#   --brokers         the sides of stack
#   --trucks          each sends every two seconds (steady 50000, stack 10000)
#   --warmup          seconds of load before the measurement (steady 60, stack 120)
#   --seconds         of measured load (steady 1800, stack 180)
#   --interval        seconds between two lines (30)
#   --per-connection  trucks that share an MQTT connection (as many as keep it to 1,000 connections)
#   --segment         of the topic positions, whose closed segments leave the disk after 30 s (16777216)
#   --commit          the commit interval of the Streams application (100, its default for exactly-once)
#   --out             folder for data, logs and figures (default bench/target/fleet/TIME)
# It needs PostgreSQL, and stack needs Mosquitto. A run fails if an output is wrong, or is 10 s behind at the end.
# shellcheck disable=SC2317 # sides are started by name
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
example=$here/../examples/fleet
what="steady stack" brokers="sluice kafka" trucks='' warmup='' seconds='' interval=30 per_connection='' segment=16777216 commit=100 out=''
usage() { sed -n '3,17s/^# //p' "$0" >&2; exit 2; }
while [ $# -gt 0 ]; do
  [[ $# -gt 1 && $1 =~ ^--(what|brokers|trucks|warmup|seconds|interval|per-connection|segment|commit|out)$ ]] || usage
  [[ $1 =~ ^--(what|brokers|out)$ || $2 =~ ^[1-9][0-9]*$ ]] || usage
  name=${1#--}
  printf -v "${name/-/_}" %s "$2"
  shift 2
done
for part in $what; do [[ $part =~ ^(steady|stack)$ ]] || usage; done
for broker in $brokers; do [[ $broker =~ ^(sluice|kafka)$ ]] || usage; done
PATH=$PATH:/usr/sbin
out=${out:-$here/target/fleet/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out"; out=$(cd "$out" && pwd)

export BENCH_LIBS=$here/target/tools LIBS=$here/target/kafka
. "$here/lib.sh"
find_distribution
export SLUICE_HOME=$DISTRIBUTION
sluice=$DISTRIBUTION/bin/sluice
if [[ $what == *stack* && $brokers == *kafka* ]]; then
  command -v mosquitto >/dev/null || { echo "no mosquitto: install it, or use --brokers sluice" >&2; exit 2; }
  "$here/setup.sh" >&2
fi
[ -d "$out/connect/plugins/jdbc" ] || "$sluice" connect install jdbc --data "$out" >&2
javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$DISTRIBUTION/lib/*:$DISTRIBUTION/lib/sql/*" \
  -sourcepath "$here/src/main/java:$example/src" -d "$out/classes" "$here"/src/main/java/io/sluice/bench/fleet/*.java
ulimit -n "$(ulimit -Hn)"

port=$((10000 + $$ % 90 * 100))
export LC_ALL=C PGPASSWORD=password-of-bench
database=postgres://bench@127.0.0.1:$((port + 1))/postgres
archive=("segment.bytes=$segment" local.retention.ms=30000)
data=$out/data-$$ sockets='' postgres='' pids=() servers=() side=()

stop() {
  local pid log
  for pid in "${pids[@]}"; do kill -KILL "$pid" || true; done
  [ -z "$postgres" ] || kill -QUIT "$postgres" || true
  wait
  for pid in "${pids[@]}"; do while [ -e "/proc/$pid/cwd" ]; do sleep 0.05; done; done
  for log in "$data"/*.log "$data"/node/log*/*.log; do
    [ ! -f "$log" ] || cp "$log" "$out/$part-$broker-${log##*/}"
  done
  rm -rf "$data" "$sockets"
  sockets='' postgres='' pids=() servers=()
} 2>/dev/null
trap stop EXIT

await() { # COMMAND..
  local deadline=$((SECONDS + 120)) pid
  until "$@" >/dev/null 2>&1; do
    for pid in $postgres "${pids[@]}"; do kill -0 "$pid" || deadline=0; done
    ((SECONDS < deadline)) || { echo "gave up waiting for $*: see the logs in $out" >&2; exit 1; }
    sleep 0.2
  done
}

# Notes a process whose CPU and memory count.
server() { # NAME PID
  servers+=("$1:$2") pids+=("$2")
}

# The path of PostgreSQL's socket must be short.
start_postgres() {
  sockets=$(mktemp -d)
  "$here/../testing/system/postgres.sh" "$data/postgres" -p $((port + 1)) -k "$sockets" &>"$data/postgres.log" &
  postgres=$!
  await psql -h "$sockets" -p $((port + 1)) -U postgres -c "CREATE ROLE bench SUPERUSER LOGIN PASSWORD '$PGPASSWORD'"
}

child() { # PID PATTERN
  pgrep -P "$1" -f "$2"
}

start_sluice() {
  local run node
  mkdir -p "$data/node"
  cp -r "$out/connect" "$data/node"
  "$example/run" --data "$data" --trucks 0 --port 0 --postgres "$database" &>"$data/run.log" &
  run=$!
  # After a failure, the example stops what it has started.
  trap 'kill $(jobs -p) 2>/dev/null || true; stop' EXIT
  await grep -q '^A customer' "$data/run.log"
  node=$(child $run "$data/node")
  mapfile -t pids < <(echo $run; pgrep -P $run)
  trap stop EXIT
  server node "$node"
  server sql "$(child "$node" sluice-sql.jar)"
  server connect "$(child "$node" sluice-connect-worker.jar)"
  # shellcheck source=/dev/null
  . "$data/env"
  "$sluice" topics configure positions "${archive[@]}" >&2
  side=("bootstrap=$SLUICE_BOOTSTRAP" "client=$SLUICE_CLIENT_CONFIG" "page=$SLUICE_HTTP"
    "map=$(sed -n 's/^The map: *//p' "$data/run.log")" "drive=--mqtt $FLEET_MQTT --user trucks$sharing")
}

# Starts a program with the options of Kafka's own kafka-run-class.sh.
peer() { # NAME JVM_OPTION.. CLASS ARGUMENT..
  "$JAVA" -Xmx256M -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent \
    -Dlog4j2.configurationFile="$here/log4j2.properties" -cp "$out/classes:$BENCH_LIBS/*" "${@:2}" &>"$data/$1.log" &
  server "$1" $!
}

# With its default limits, Mosquitto lets the bridge have 20 messages at a time, and drops what exceeds 1,000 waiting ones.
start_mosquitto() {
  printf '%s\n' "listener $((port + 3)) 127.0.0.1" "listener $((port + 4)) 127.0.0.1" 'protocol websockets' 'socket_domain ipv4' \
    'allow_anonymous true' 'set_tcp_nodelay true' 'connection_messages false' \
    'max_inflight_messages 5000' 'max_queued_messages 1000000' >"$data/mosquitto.conf"
  mosquitto -c "$data/mosquitto.conf" &>"$data/mosquitto.log" &
  server mosquitto $!
  await grep -q ' running' "$data/mosquitto.log"
}

start_worker() { # BOOTSTRAP
  local api=http://127.0.0.1:$((port + 5))
  { cat "$here/../examples/connect/worker.properties"
    printf '%s\n' "bootstrap.servers=$1" "listeners=$api" "plugin.path=$out/connect/plugins" exactly.once.source.support=disabled
  } >"$data/worker.properties"
  # The heap is that of Kafka's own connect-distributed.sh.
  peer connect -Xms256M -Xmx2G org.apache.kafka.connect.cli.ConnectDistributed "$data/worker.properties"
  psql "$database" --quiet --no-psqlrc --file "$example/postgres.sql"
  { grep '^[a-z]' "$example/postgres.properties"
    printf '%s\n' "connection.url=jdbc:postgresql://${database#*@}" connection.user=bench "connection.password=$PGPASSWORD"
  } | python3 -c 'import json, sys; print(json.dumps(dict(line.strip().split("=", 1) for line in sys.stdin)))' >"$data/sink.json"
  await curl -sf -X PUT -H 'Content-Type: application/json' -d @"$data/sink.json" "$api/connectors/fleet-table/config"
  await curl -sf "$api/connectors/fleet-table/tasks/0/status"
}

start_kafka() {
  local bootstrap=127.0.0.1:$((port + 2))
  mkdir "$data/archive"
  server kafka "$("$here/kafka-peer/start.sh" $((port + 2)) "$data/node" remote.log.storage.system.enable=true "rsm.config.dir=$data/archive" \
    remote.log.storage.manager.class.name=org.apache.kafka.server.log.remote.storage.LocalTieredStorage \
    remote.log.metadata.manager.listener.name=PLAINTEXT rlmm.config.remote.log.metadata.topic.replication.factor=1 \
    rlmm.config.remote.log.metadata.topic.min.isr=1 log.retention.check.interval.ms=30000)"
  start_mosquitto
  jrun io.sluice.bench.load.TopicTool "$bootstrap" positions 4 1 remote.storage.enable=true retention.ms=220903200000 "${archive[@]}" &>"$data/topics.log"
  jrun io.sluice.bench.load.TopicTool "$bootstrap" region-minutes 1 1 cleanup.policy=compact &>>"$data/topics.log"
  peer bridge io.sluice.bench.fleet.Bridge "bootstrap=$bootstrap" "mqtt=$((port + 3))" \
    "linger=$(sed -n 's/^sluice.mqtt.publish.linger.ms=//p' "$example/node.properties")"
  peer streams io.sluice.bench.fleet.Aggregate "bootstrap=$bootstrap" "folder=$data/streams" "commit=$commit"
  start_worker "$bootstrap"
  await grep -q subscribed "$data/bridge.log"
  await grep -q RUNNING "$data/streams.log"
  side=("bootstrap=$bootstrap" client=/dev/null "page=ws://127.0.0.1:$((port + 4))" "drive=--mqtt 127.0.0.1:$((port + 3))$sharing")
}

measure() { # TRUCKS WARMUP SECONDS
  local sharing=${per_connection:+ --per-connection $per_connection}
  mkdir "$data"
  start_postgres
  "start_$broker"
  echo "$part: $broker is ready after $SECONDS s, with ${servers[*]}" >&2
  "$JAVA" -Xms256m -Xmx512m -Xmn32m -XX:+UseSerialGC -Dlogback.configurationFile="$here/ways-logback.xml" -cp "$out/classes:$DISTRIBUTION/lib/*" \
    io.sluice.bench.fleet.FleetLoad "label=$broker" "part=$part" "trucks=${trucks:-$1}" "warmup=${warmup:-$2}" "seconds=${seconds:-$3}" \
    "interval=$interval" "segment=$segment" "servers=${servers[*]}" "database=$database" "launch=$example/launch" \
    "report=$data/acknowledged" "${side[@]}" | tee -a "$out/figures.jsonl"
  stop
}

ratios() {
  python3 - "$out/figures.jsonl" <<'END' | tee -a "$out/figures.jsonl"
import json, sys
totals = {line["label"]: line for line in map(json.loads, open(sys.argv[1])) if line["w"] == "stack-total"}
if len(totals) == 2:
    ratios = {name: round(totals["sluice"][name] / totals["kafka"][name], 3) for name in ("cores", "peak_mb")}
    print(json.dumps({"label": "sluice/kafka", "w": "stack-ratios", **ratios}, separators=(",", ":")))
END
}

for part in $what; do
  case $part in
  steady) broker=sluice; measure 50000 60 1800 ;;
  stack) for broker in $brokers; do measure 10000 120 180; done; ratios ;;
  esac
done
echo "figures in $out" >&2
