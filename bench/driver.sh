# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
# Runs load programs against fresh brokers, for groups.sh, share-groups.sh and transactions.sh.
# The script that includes it lists its OPTIONS first; --NAME VALUE then sets the variable NAME.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
brokers="sluice kafka" out=
while [ $# -gt 0 ]; do
  [[ $1 =~ ^--($OPTIONS|brokers|out)$ ]] || { sed -n '/^#/!q; 3,$s/^# //p' "$0" >&2; exit 2; }
  printf -v "${1#--}" %s "$2"
  shift 2
done
out=${out:-$here/target/$(basename "$0" .sh)/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out"; out=$(cd "$out" && pwd)

"$here/setup.sh" >&2
export BENCH_LIBS=$here/target/tools LIBS=$here/target/kafka
. "$here/lib.sh"
. "$here/three-nodes.sh"
find_distribution

PORT=$((20000 + $$ % 2000)) DATA=$out/data-$$
trap 'nodes_stop KILL; rm -f "$out/cache"' EXIT

start() { # NODES [SETTING_OF_A_SINGLE_NODE..]
  PORT=$((PORT + 3)) replicas=$1
  mkdir -p "$DATA"
  case $BROKER-$1 in
  sluice-1) "$here/start-sluice.sh" "$PORT" "$DATA/1" "${@:2}" >"$(pid_file 1)" ;;
  kafka-1) "$here/kafka-peer/start.sh" "$PORT" "$DATA/1" "${@:2}" >"$(pid_file 1)" ;;
  sluice-3 | kafka-3) nodes_start ;;
  *) echo "can't start $1 node(s) of $BROKER: use 1 or 3 nodes of sluice or kafka" >&2; exit 2 ;;
  esac
  await_answer 1
}

topic() { # NAME PARTITIONS
  jrun io.sluice.bench.load.TopicTool "127.0.0.1:$PORT" "$1" "$2" "$replicas" >/dev/null
}

load() { # PROGRAM OPTION..
  jrun "io.sluice.bench.load.$1" "bootstrap=127.0.0.1:$PORT" "label=$BROKER" "${@:2}" \
    2>>"$out/$BROKER.err" | tee -a "$out/figures.jsonl" || { echo "$1 failed: see $out/$BROKER.err" >&2; exit 1; }
}

stop() {
  nodes_stop KILL # A clean stop would first write gigabytes to disk.
  rm -rf "$DATA"
}
