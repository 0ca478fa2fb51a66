#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Connectors on one node with PostgreSQL, and the same in a plain worker on Apache Kafka 4.4.0. Prints one line of JSON for each result.
# Usage: bench/connect.sh [--what "page copy"] [--brokers "sluice kafka"] [--runs N] [--rows N] [--seconds S] [--out DIR]
#   --what     page: the first create, then the time from a row to sluice.js (Sluice only); copy: a snapshot, then the JDBC sink
#   --runs     the brokers take turns, each time with new processes and data (3)
#   --rows     of copy (1000000)
#   --seconds  of page, at 1,000 rows a second (30)
#   --out      folder for results (default bench/target/connect/TIME)
# It installs the clients of the system tests. Other work on the machine spoils the times.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="page copy" brokers="sluice kafka" runs=3 rows=1000000 seconds=30 out=
while [ $# -gt 0 ]; do
  case $1 in
  --what) what=$2 ;;
  --brokers) brokers=$2 ;;
  --runs) runs=$2 ;;
  --rows) rows=$2 ;;
  --seconds) seconds=$2 ;;
  --out) out=$2 ;;
  *) sed -n '3,10s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=${out:-$here/target/connect/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out"; out=$(cd "$out" && pwd)

"$here/setup.sh" >&2
"$here/../testing/system/install-clients.sh" >/dev/null
export BENCH_LIBS=$here/target/tools LIBS=$here/target/kafka
. "$here/lib.sh"
find_distribution
sluice=$DISTRIBUTION/bin/sluice plugins=$out/connect/plugins
for plugin in postgres jdbc; do "$sluice" connect install $plugin --data "$out" >&2; done

port=$((20000 + $$ % 2000))
http=127.0.0.1:$((port + 1))
export LC_ALL=C SLUICE_BOOTSTRAP=127.0.0.1:$port PGHOST=127.0.0.1 PGPORT=$((port + 2)) PGUSER=bench PGPASSWORD=password-of-bench PGDATABASE=postgres
data='' database='' node='' worker=''

await() { # COMMAND..
  local deadline=$((SECONDS + 120 + rows / 5000))
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $deadline ] || { echo "gave up waiting for $*: see $data" >&2; data=; exit 1; }
    sleep 0.2
  done
}

start() { # BROKER
  data=$(mktemp -d)
  "$here/../testing/system/postgres.sh" "$data/postgres" -p $PGPORT -c wal_level=logical -c autovacuum=off >"$data/postgres.log" 2>&1 &
  database=$!
  await psql -h "$data/postgres" -U postgres -c "CREATE ROLE bench SUPERUSER LOGIN PASSWORD '$PGPASSWORD'"
  psql -q -f "$here/connect/tables.sql"
  case $1 in
  sluice)
    "$sluice" start --data "$data/node" --kafka "$SLUICE_BOOTSTRAP" --http $http -D sluice.connect.plugin.path="$plugins" >"$data/node.log" 2>&1 &
    node=$! api=http://$http/connect
    await grep -q ready: "$data/node.log"
    ;;
  kafka)
    node=$("$here/kafka-peer/start.sh" $port "$data/node") api=http://$http
    await kcat -b "$SLUICE_BOOTSTRAP" -L
    { cat "$here/../examples/connect/worker.properties"
      printf '%s\n' "bootstrap.servers=$SLUICE_BOOTSTRAP" "listeners=$api" "plugin.path=$plugins" consumer.isolation.level=read_committed
    } >"$data/worker.properties"
    # the options of Kafka's own connect-distributed.sh
    "$JAVA" -Xms256M -Xmx2G -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent \
      -Dlog4j2.configurationFile="$here/log4j2.properties" -cp "$here/../testing/system/target/clients/kafka-connect-4.3.1/*" \
      org.apache.kafka.connect.cli.ConnectDistributed "$data/worker.properties" >"$data/worker.log" 2>&1 &
    worker=$!
    await curl -sf "$api/health"
    ;;
  *) echo "unknown broker $1: use sluice or kafka" >&2; exit 2 ;;
  esac
}

stop() {
  local pid
  for pid in $worker ${node:+$(pgrep -P "$node")} $node; do kill -KILL "$pid" || true; done
  kill -QUIT "$database" || true
  wait
  rm -rf "$data"
  data='' database='' node='' worker=''
} 2>/dev/null
trap stop EXIT

report() { # BROKER WORKLOAD NAME=EXPRESSION..
  local line="{\"label\":\"$1\",\"w\":\"$2\"" figure
  for figure in "${@:3}"; do line+=",\"${figure%%=*}\":$(awk "BEGIN{print ${figure#*=}}")"; done
  echo "$line}" | tee -a "$out/figures.jsonl"
}

page() {
  local began=$EPOCHREALTIME
  "$sluice" connect create shop --from "postgres://bench@$PGHOST:$PGPORT/postgres" --tables orders <<<"$PGPASSWORD" >/dev/null
  report sluice create "seconds=$EPOCHREALTIME-$began"
  curl -sf -o "$data/sluice.mjs" "http://$http/sluice.js"
  node --no-warnings "$here/connect/page.mjs" "$data/sluice.mjs" "http://$http" "$seconds" | tee -a "$out/figures.jsonl"
}

has_snapshot() { # the last record is before the marker
  kcat -b "$SLUICE_BOOTSTRAP" -C -t shop.public.orders -o -2 -c 1 -e -q -X fetch.wait.max.ms=10 | grep -q '"snapshot":"last"'
}

has_sink() {
  [ "$(psql -Atc 'SELECT max(id) FROM copies')" = "$rows" ]
}

peak_mb() { # PID
  awk '/^VmHWM/{print int($2 / 1024)}' "/proc/$1/status"
}

run_connector() { # BROKER NAME
  local began=$EPOCHREALTIME node_cpu worker_cpu
  node_cpu=$(SERVER_PID=$node srv_cpu) worker_cpu=$(SERVER_PID=$worker srv_cpu)
  sed "s/5432/$PGPORT/" "$here/connect/$2.json" >"$data/settings.json"
  await curl -sf -X PUT -H 'Content-Type: application/json' -d @"$data/settings.json" "$api/connectors/$2/config"
  await "has_$2"
  report "$1" "$2" "rows=$rows" "rows_per_s=$rows/($EPOCHREALTIME-$began)" \
    "broker_cpu_s=$(SERVER_PID=$node srv_cpu)-$node_cpu" "worker_cpu_s=$(SERVER_PID=$worker srv_cpu)-$worker_cpu" \
    "broker_peak_mb=$(peak_mb "$node")" "worker_peak_mb=$(peak_mb "$worker")"
  await curl -sf -X DELETE "$api/connectors/$2"
}

copy() { # BROKER
  psql -qc "INSERT INTO orders (id) SELECT generate_series(1, $rows)" -c VACUUM -c CHECKPOINT
  await curl -sf "$api/connector-plugins"
  worker=${worker:-$(pgrep -P "$node")}
  run_connector "$1" snapshot
  run_connector "$1" sink
  local checksum='SELECT count(*), sum(hashtext(t::text)) FROM'
  [ "$(psql -Atc "$checksum orders t")" = "$(psql -Atc "$checksum copies t")" ] || { echo "$1: the copy differs" >&2; exit 1; }
}

for part in $what; do
  for _ in $(seq "$runs"); do
    case $part in
    page) start sluice; page; stop ;;
    copy) for broker in $brokers; do start "$broker"; copy "$broker"; stop; done ;;
    *) echo "unknown part $part" >&2; exit 2 ;;
    esac
  done
done
