#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Five queries in the style of Nexmark, in Sluice's SQL and in Flink SQL, which reads from the same node.
# Usage: bench/nexmark.sh [--queries "FILTER WINDOW SESSION STREAM_JOIN TABLE_JOIN"] [--events N] [--rounds N]
#                         [--backends "hashmap rocksdb"] [--heap SIZE] [--profile QUERIES]
#   --events    persons, auctions and bids together (4000000)
#   --rounds    measured turns of each engine, after one to warm up (3)
#   --backends  Flink's state backends; each is an engine of its own
#   --heap      the most that Flink's heap may grow to (512m)
#   --profile   queries that Sluice runs once more at the end, with a JFR recording
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
queries="FILTER WINDOW SESSION STREAM_JOIN TABLE_JOIN" events=4000000 rounds=3 backends="hashmap rocksdb" heap=512m profile=
while [ $# -gt 0 ]; do
  case $1 in
  --queries) queries=$2 ;;
  --events) events=$2 ;;
  --rounds) rounds=$2 ;;
  --backends) backends=$2 ;;
  --heap) heap=$2 ;;
  --profile) profile=$2 ;;
  *) sed -n '3,10s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=$here/target/nexmark/$(date +%Y%m%d-%H%M%S)
mkdir -p "$out/classes" "$out/flink"

export BENCH_LIBS=$out
. "$here/lib.sh"
. "$here/three-nodes.sh"
find_distribution
classes="$out/classes:$DISTRIBUTION/lib/*:$DISTRIBUTION/lib/sql/*"
javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$classes" -sourcepath "$here/src/main/java" -d "$out/classes" "$here/src/main/java/io/sluice/bench/sql/Nexmark.java"
[ -d "$here/flink-peer/target/dependency" ] || mvn -B -q -f "$here/flink-peer/pom.xml" >&2
flink="$out/flink:$here/flink-peer/target/dependency/*"
javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$flink" -d "$out/flink" "$here/flink-peer/FlinkPeer.java"

PORT=$((20000 + $$ % 2000)) DATA=$out/data-$$
export HTTP_PORT=$((PORT + 2000))
trap 'nodes_stop KILL; rm -rf "$DATA"' EXIT
mkdir -p "$DATA/flink"
# The SQL process must stay warm while Flink has its turns.
"$here/start-sluice.sh" "$PORT" "$DATA/1" sluice.sql.idle.ms=86400000 >"$(pid_file 1)"
for _ in $(seq 600); do grep -qs ' ready: ' "$DATA/1/stdout.log" && break; sleep 0.1; done
"$JAVA" -Xmx$((512 + events / 4000))m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlogback.configurationFile="$here/ways-logback.xml" \
  -cp "$classes" io.sluice.bench.sql.Nexmark "queries=$queries" "events=$events" "rounds=$rounds" "profile=$profile" \
  "backends=$backends" "heap=$heap" "flink=$flink" "folder=$DATA/flink" "scripts=$here/nexmark" "out=$out" \
  "bootstrap=127.0.0.1:$PORT" "address=127.0.0.1:$HTTP_PORT" "pid=$(<"$(pid_file 1)")" | tee "$out/figures.jsonl"
