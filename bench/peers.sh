#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Sluice beside the machine's limit, Kafka, Redis, NATS and RabbitMQ. The servers of a part run at once and take turns. RESULTS.md describes the parts.
# Usage: bench/peers.sh [--what "limit backlog latency queue replicas transactions"] [--warmup N] [--rounds N] [--scale S] [--against DIR] [--out DIR]
#   --warmup   rounds that are not counted (3)
#   --rounds   rounds that are counted (5)
#   --scale    multiplies the work of a round, e.g. 0.05 for a trial (1)
#   --against  the distribution of another build, which then takes part too
#   --out      folder for the tables and logs (default bench/target/peers/TIME)
# It needs a C compiler, and Debian's redis-server, nats-server and rabbitmq-server.
# shellcheck disable=SC2317 # parts are called by name
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="limit backlog latency queue replicas transactions" warmup=3 rounds=5 scale=1 against='' out=''
while [ $# -gt 0 ]; do
  case $1 in
  --what) what=$2 ;;
  --warmup) warmup=$2 ;;
  --rounds) rounds=$2 ;;
  --scale) scale=$2 ;;
  --against) against=$2 ;;
  --out) out=$2 ;;
  *) sed -n '3,10s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=${out:-$here/target/peers/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out/classes"; out=$(cd "$out" && pwd)

"$here/setup.sh" >&2
export BENCH_LIBS=$here/target/tools LIBS=$here/target/kafka
. "$here/lib.sh"
. "$here/three-nodes.sh"
find_distribution
classes="$out/classes:$BENCH_LIBS/classes:$DISTRIBUTION/lib/*:$(echo "$BENCH_LIBS"/amqp-client-*.jar)"
javac -proc:none -cp "$classes" -d "$out/classes" "$here"/src/main/java/io/sluice/bench/{peers/*,security/WireClient}.java

PORT=$((10000 + $$ % 40 * 200)) data=$out/data-$$ servers='' running=()
clean() {
  [ ${#running[@]} -eq 0 ] || kill -9 "${running[@]}" 2>/dev/null || true
  find "$data" -maxdepth 3 -name '[a-z]*.log' -exec cat {} + >>"$out/servers.log" 2>/dev/null || true
  rm -rf "$data"
  data=$out/data-$$ servers='' running=()
}
trap clean EXIT

next() { PORT=$((PORT + 3)) DATA=$data/$PORT; mkdir -p "$DATA"; }

add() { # LABEL PID..
  running+=("${@:2}")
  servers+=${servers:+,}$1:$PORT:$(IFS=+; echo "${*:2}")
}

broker() { # LABEL SCRIPT
  next
  add "$1" "$("$here/$2" "$PORT" "$DATA")"
  await_answer 1
}

sluice() {
  broker sluice start-sluice.sh
  [ -z "$against" ] || DISTRIBUTION=$against broker other start-sluice.sh
}

cluster() { # LABEL BROKER
  next
  # shellcheck disable=SC2119 # These nodes need no options.
  BROKER=$2 nodes_start
  # shellcheck disable=SC2046 # one word for each process
  add "$1" $(pids)
}

peer() { # LABEL COMMAND..: for the port and the folder of the last "next"
  "${@:2}" >"$DATA/stdout.log" 2>&1 </dev/null &
  disown
  add "$1" $!
  until (: <>"/dev/tcp/127.0.0.1/$PORT") 2>/dev/null; do
    kill -0 $! || { echo "$1 does not start: see $out/servers.log" >&2; exit 1; }
    sleep 0.1
  done
}

turns() { # WORKLOAD
  "$JAVA" -Xms1g -Xmx1g -XX:+UseParallelGC -Dio.netty.leakDetection.level=disabled -Dlogback.configurationFile="$here/ways-logback.xml" -cp "$classes" \
    io.sluice.bench.peers.Turns "what=$1" "servers=$servers" "warmup=$warmup" "rounds=$rounds" "scale=$scale" | tee -a "$out/tables.md"
}

run_limit() {
  cc -O2 -Wall -Werror -pthread -o "$out/limit" "$here/limit.c"
  sluice
  next; peer limit "$out/limit" "$PORT" "$DATA"
  turns throughput
}

run_backlog() {
  sluice
  broker kafka kafka-peer/start.sh
  turns backlog
}

# All three write a record to a file before they answer, and none forces it to disk.
run_latency() {
  sluice
  next; peer redis redis-server --bind 127.0.0.1 --port "$PORT" --dir "$DATA" --save '' --appendonly yes --appendfsync no
  next; peer nats nats-server --addr 127.0.0.1 --port "$PORT" --jetstream --store_dir "$DATA"
  turns latency
}

# A quorum queue always forces its log to disk, so the data of both is in memory. Erlang's threads don't spin, which would count as CPU time.
run_queue() {
  data=$(mktemp -d /dev/shm/sluice-queue.XXXXXX)
  sluice
  next; peer epmd epmd -address 127.0.0.1 -port "$PORT"
  servers=${servers%,*}
  local epmd=$PORT
  next
  echo "listeners.tcp.default = 127.0.0.1:$PORT" >"$DATA/rabbitmq.conf"
  peer rabbitmq env HOME="$DATA" ERL_EPMD_PORT="$epmd" RABBITMQ_NODENAME=bench@localhost RABBITMQ_DIST_PORT=$((PORT + 1)) \
    RABBITMQ_CONFIG_FILE="$DATA/rabbitmq.conf" RABBITMQ_MNESIA_BASE="$DATA" RABBITMQ_LOG_BASE="$DATA" RABBITMQ_ENABLED_PLUGINS_FILE="$DATA/plugins" \
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='+sbwt none +sbwtdcpu none +sbwtdio none -kernel inet_dist_use_interface {127,0,0,1}' \
    /usr/lib/rabbitmq/bin/rabbitmq-server
  running+=("$(cat "$DATA/bench@localhost.pid")") # the script above has only started it
  servers=${servers%:*}:${running[-1]}
  turns queue
}

run_replicas() {
  cluster sluice sluice
  [ -z "$against" ] || DISTRIBUTION=$against cluster other sluice
  cluster kafka kafka
  broker one-node start-sluice.sh
  turns throughput
}

run_transactions() {
  cluster sluice sluice
  [ -z "$against" ] || DISTRIBUTION=$against cluster other sluice
  broker one-node start-sluice.sh
  turns transactions
}

for part in $what; do
  declare -F "run_$part" >/dev/null || { echo "unknown part $part" >&2; exit 2; }
  printf '\n%s\n\n' "$part" | tee -a "$out/tables.md"
  "run_$part"
  clean
done
echo "tables in $out" >&2
