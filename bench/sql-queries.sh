#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# What a persistent query costs, beside a hand-written application of Kafka Streams. Each workload gets a new node.
# Usage: bench/sql-queries.sh [--what "FILTER WINDOWS JOIN AVRO 1000000 10000000 30d 365d"] [--records N] [--customers N] [--rounds N]
#   --what       workloads; a number is the keys of a table whose memory is measured, and 30d is days of history
#   --records    of a turn (2000000)
#   --customers  different keys among them (10000)
#   --rounds     measured turns of each side, after one to warm up (3)
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="FILTER WINDOWS JOIN AVRO 1000000 10000000 30d 365d" records=2000000 customers=10000 rounds=3
while [ $# -gt 0 ]; do
  case $1 in
  --what) what=$2 ;;
  --records) records=$2 ;;
  --customers) customers=$2 ;;
  --rounds) rounds=$2 ;;
  *) sed -n '3,8s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=$here/target/sql-queries/$(date +%Y%m%d-%H%M%S)
mkdir -p "$out/classes"

export BENCH_LIBS=$out
. "$here/lib.sh"
. "$here/three-nodes.sh"
find_distribution
classes="$out/classes:$DISTRIBUTION/lib/*:$DISTRIBUTION/lib/sql/*"
classes+=":$here/../extensions/sql/runtime/target/dependency/*" # plain Kafka Streams needs RocksDB's library inside its jar
javac -proc:none -cp "$classes" -sourcepath "$here/src/main/java" -d "$out/classes" "$here"/src/main/java/io/sluice/bench/sql/*.java

PORT=$((20000 + $$ % 2000)) DATA=$out/data-$$
export HTTP_PORT=$((PORT + 2000))
trap 'nodes_stop KILL; rm -rf "$DATA"' EXIT

for workload in $what; do
  mkdir "$DATA"
  "$here/start-sluice.sh" "$PORT" "$DATA/1" >"$(pid_file 1)"
  for _ in $(seq 600); do grep -qs ' ready: ' "$DATA/1/stdout.log" && break; sleep 0.1; done
  program=(io.sluice.bench.sql.Throughput "workload=$workload" "records=$records" "customers=$customers" "rounds=$rounds")
  [[ $workload != [0-9]* ]] || program=(io.sluice.bench.sql.LargeTable "keys=$workload")
  [[ $workload != *d ]] || program=(io.sluice.bench.sql.History "days=${workload%d}")
  "$JAVA" -Xmx1g -XX:+UseSerialGC -Dlogback.configurationFile="$here/ways-logback.xml" -cp "$classes" "${program[@]}" \
    "bootstrap=127.0.0.1:$PORT" "address=127.0.0.1:$HTTP_PORT" "pid=$(<"$(pid_file 1)")" "folder=$DATA/streams" | tee -a "$out/figures.jsonl"
  nodes_stop KILL
  rm -rf "$DATA"
done
