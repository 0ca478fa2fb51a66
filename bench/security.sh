#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# The cost of TLS, beside Apache Kafka 4.4.0, and of the authorizer. All brokers of a part run together and take turns.
# Usage: bench/security.sh [--what "tls java connections authorizer"] [--brokers "boringssl jdk kafka"] [--rounds N] [--scale X] [--out DIR]
#   --what     tls: throughput with a light client; java: the same with Kafka's Java client
#              connections: latency while other clients connect; authorizer: Sluice with and without it, without TLS
#   --rounds   measured turns of each broker; the authorizer gets five times as many (3)
#   --scale    multiplies the amount of work in a turn; at most 3 (1)
#   --out      folder for results (default bench/target/security/TIME)
# Other work on the machine spoils the times.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="tls java connections authorizer" brokers="boringssl jdk kafka" rounds=3 scale=1 out=
while [ $# -gt 0 ]; do
  case $1 in
  --what) what=$2 ;;
  --brokers) brokers=$2 ;;
  --rounds) rounds=$2 ;;
  --scale) scale=$2 ;;
  --out) out=$2 ;;
  *) sed -n '3,10s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=${out:-$here/target/security/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out/classes"; out=$(cd "$out" && pwd)

"$here/setup.sh" >&2
export BENCH_LIBS=$here/target/tools LIBS=$here/target/kafka
. "$here/lib.sh"
. "$here/three-nodes.sh"
find_distribution
classes="$out/classes:$BENCH_LIBS/classes:$DISTRIBUTION/lib/*"
javac -proc:none -cp "$classes" -d "$out/classes" "$here"/src/main/java/io/sluice/bench/security/*.java

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bench -addext subjectAltName=IP:127.0.0.1 \
  -keyout "$out/keys.pem" -out "$out/certificate.pem" 2>"$out/load.err"
cat "$out/certificate.pem" >>"$out/keys.pem"

start_one() { # NODE LABEL
  local plain=$((PORT + $1 - 1))
  local measured=$((plain + 3))
  local listeners=PLAINTEXT://127.0.0.1:$plain,SSL://127.0.0.1:$measured
  local all=$listeners,CONTROLLER://127.0.0.1:$((plain + 1000))
  # BoringSSL chooses this suite by itself. The JDK would choose the slower AES-256.
  local suite=ssl.cipher.suites=TLS_AES_128_GCM_SHA256
  local settings=("listeners=$listeners" ssl.keystore.type=PEM "ssl.keystore.location=$out/keys.pem") start=start-sluice.sh
  case $2 in
  boringssl) settings+=(sluice.tls.engine=boringssl) ;;
  jdk) settings+=(sluice.tls.engine=jdk "$suite") ;;
  kafka)
    start=kafka-peer/start.sh
    settings+=("$suite" "listeners=$all" "advertised.listeners=$all" log.segment.delete.delay.ms=20 log.initial.task.delay.ms=0
      "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL") ;;
  on) measured=$plain settings=(authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer allow.everyone.if.no.acl.found=true) ;;
  off) measured=$plain settings=() ;;
  *) echo "unknown broker $2" >&2; exit 2 ;;
  esac
  "$here/$start" "$plain" "$DATA/$1" "${settings[@]}" >"$(pid_file "$1")"
  await_answer "$1" || { echo "$2 did not start: see $DATA/$1" >&2; exit 1; }
  targets+=$2:$(cat "$(pid_file "$1")"):$plain:$measured,
}

stop() {
  nodes_stop KILL # a clean stop would first write gigabytes to disk
  rm -rf "$DATA"
}

start() { # "LABEL.."
  [ "$running" != "$1" ] || return 0
  stop
  mkdir -p "$DATA"
  running=$1 targets='' PORT=$((PORT + 6))
  local node=0 label
  for label in $1; do start_one $((++node)) "$label"; done
}

load() { # WARM-UP ROUNDS
  "$JAVA" -Xmx1g -XX:+UseParallelGC -Dio.netty.leakDetection.level=disabled -Dlogback.configurationFile="$here/ways-logback.xml" -cp "$classes" \
    io.sluice.bench.security.SecurityLoad "what=$part" "brokers=$targets" "certificate=$out/certificate.pem" "warmup=$1" "rounds=$2" "scale=$scale" \
    2>>"$out/load.err" | tee -a "$out/figures.jsonl" >&2 || { echo "$part failed: see $out/load.err" >&2; exit 1; }
}

PORT=$((20000 + $$ % 2000)) DATA=$out/data-$$ running=''
trap 'nodes_stop KILL; rm -f "$out/cache" "$out/keys.pem"' EXIT
[[ $scale == 0.* ]] || fill_page_cache "$out/cache"
for part in $what; do
  echo "$part, after $SECONDS s" >&2
  case $part in
  tls) start "$brokers"; load 2 "$rounds" ;;
  java | connections) start "$brokers"; load 1 "$rounds" ;;
  authorizer) start "on off"; load 4 $((rounds * 5)) ;;
  *) echo "unknown part $part" >&2; exit 2 ;;
  esac
done
stop
"$here/security-table.py" "$out/figures.jsonl" | tee "$out/table.md"
echo "figures and tables in $out" >&2
