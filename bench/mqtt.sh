#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# MQTT on Sluice, and on Mosquitto where it can do the same. Prints one JSON line for each measurement. RESULTS.md describes the parts.
# Usage: bench/mqtt.sh [--what "cpu idle latency command kill fleet"] [--brokers "sluice mosquitto"] [--scale F] [--rate N] [--warmup S] [--seconds S] [--out DIR]
#   --scale    multiplies the numbers of connections and records (1)
#   --rate     messages a second in the part cpu (20000)
#   --warmup   seconds of load before Sluice is measured (20); Mosquitto gets 2
#   --seconds  seconds of measured load (15)
#   --out      folder for figures and logs (default bench/target/mqtt/TIME)
# A part that fails its checks, or takes five minutes more than its load, prints no figures. The others still run.
# shellcheck disable=SC2317 # parts are called by name
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="cpu idle latency command kill fleet" brokers="sluice mosquitto" scale=1 rate=20000 warmup=20 seconds=15 out=''
usage() { sed -n '3,10s/^# //p' "$0" >&2; exit 2; }
while [ $# -gt 0 ]; do
  [[ $# -gt 1 && $1 =~ ^--(what|brokers|scale|rate|warmup|seconds|out)$ ]] || usage
  printf -v "${1#--}" %s "$2"
  shift 2
done
for part in $what; do [[ $part =~ ^(cpu|idle|latency|command|kill|fleet)$ ]] || usage; done
for broker in $brokers; do [[ $broker =~ ^(sluice|mosquitto)$ ]] || usage; done
PATH=$PATH:/usr/sbin
[[ $brokers != *mosquitto* ]] || command -v mosquitto >/dev/null || { echo "no mosquitto: install it, or use --brokers sluice" >&2; exit 2; }
out=${out:-$here/target/mqtt/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out"; out=$(cd "$out" && pwd)

export BENCH_LIBS=$out
. "$here/lib.sh"
find_distribution
CP="$out/classes:$DISTRIBUTION/lib/*"
javac -proc:none -cp "$CP" -d "$out/classes" "$here"/src/main/java/io/sluice/bench/{mqtt,measure}/*.java
ulimit -n "$(ulimit -Hn)"

port=$((10000 + $$ % 90 * 100)) data=$out/data-$$ pids=() loads=() failed=0
clean() {
  local pid
  for pid in "${loads[@]}"; do kill "$pid" 2>/dev/null || true; done
  for pid in "${pids[@]}"; do kill -9 "$pid" 2>/dev/null || true; done
  for pid in "${pids[@]}"; do while kill -0 "$pid" 2>/dev/null; do sleep 0.05; done; done
  cat "$data"/*/stdout.log >>"$out/servers.log" 2>/dev/null || true
  rm -rf "$data"
  pids=() loads=()
}
trap clean EXIT

scaled() { awk "BEGIN{printf \"%d\", $1 * $scale + 0.5}"; }

ports() { # OFFSET
  seq -s, $((port + $1 + 1)) $((port + $1 + ${#pids[@]}))
}

await_line() { # NODE TEXT
  local end=$((SECONDS + 120))
  until grep -qs "$2" "$data/$1/stdout.log"; do
    if ! kill -0 "${pids[$1]}" || ((SECONDS > end)); then echo "$broker does not start: see $out/servers.log" >&2; exit 1; fi
    sleep 0.05
  done
}

start_sluice() { # NODES
  local node cluster=()
  [ "$1" = 1 ] || cluster=("sluice.cluster.voters=$(seq -s, "$1")" "sluice.cluster.seeds=$(seq -s, -f '127.0.0.1:%g' $((port + 51)) $((port + 50 + $1)))")
  for node in $(seq "$1"); do
    pids[node]=$("$here/start-sluice.sh" $((port + node)) "$data/$node" "node.id=$node" "sluice.mqtt.listen=127.0.0.1:$((port + 20 + node))" \
      "sluice.cluster.listen=127.0.0.1:$((port + 50 + node))" "${cluster[@]}")
  done
  for node in $(seq "$1"); do await_line "$node" ' ready: '; done
}

start_mosquitto() {
  mkdir -p "$data/1"
  printf '%s\n' "listener $((port + 21)) 127.0.0.1" 'allow_anonymous true' 'set_tcp_nodelay true' 'connection_messages false' >"$data/mosquitto.conf"
  pids[1]=$(mosquitto -c "$data/mosquitto.conf" >"$data/1/stdout.log" 2>&1 & echo $!)
  await_line 1 ' running'
}

# Starts a load process.
load() { # OPTION..
  local warm=$warmup
  [ "$broker" = sluice ] || warm=2
  timeout $((warmup + seconds + 300)) "$JAVA" -Xms256m -Xmx512m -XX:+UseSerialGC -Dlogback.configurationFile="$here/ways-logback.xml" -cp "$CP" \
    io.sluice.bench.mqtt.MqttLoad "label=$broker" "what=$part" "pids=${pids[*]}" "kafka=$(ports 0)" "mqtt=$(ports 20)" \
    "warmup=$warm" "seconds=$seconds" "$@" >>"$data/figures" &
  loads+=($!)
}

finish() {
  local pid
  for pid in "${loads[@]}"; do wait "$pid" || { echo "$part failed on $broker: see $out/servers.log" >&2; failed=1; }; done
  loads=()
  tee -a "$out/figures.jsonl" <"$data/figures"
  clean
}

run_cpu() { "start_$broker" 1; load "size=$(scaled 3000)" "rate=$rate"; finish; }

run_idle() {
  for sessions in clean persistent; do
    "start_$broker" 1; load "size=$(scaled 15000)" "sessions=$sessions"; finish
  done
}

run_latency() { "start_$broker" 1; load; finish; }

run_command() { start_sluice 1; load "size=$(scaled 10000000)"; finish; }

run_kill() { start_sluice 3; load "size=$(scaled 3000)"; finish; }

# With three nodes and three load processes, none needs 20,000 open files.
run_fleet() {
  start_sluice 3
  for process in 0 1 2; do load "size=$(scaled 16668)" processes=3 "process=$process" "folder=$data"; done
  finish
}

for part in $what; do
  for broker in $brokers; do
    case $broker-$part in mosquitto-command | mosquitto-kill | mosquitto-fleet) ;; *) "run_$part" ;; esac
  done
done
echo "figures in $out" >&2
exit $failed
