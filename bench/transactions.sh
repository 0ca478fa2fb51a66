#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Transactions of Sluice and of Apache Kafka 4.4.0 in turn on this machine.
# Usage: bench/transactions.sh [--what "rates wide open"] [--nodes "1 3"] [--brokers "sluice kafka"] [--runs N] [--warmup S] [--seconds S] [--ids N] [--out DIR]
#   --what     rates: 100 records over 1 and 10 partitions, with 1 and 16 producers
#              wide: transactions over 1,000 partitions (one node); open: the heap of many open transactions (one node of Sluice)
#   --runs     each broker starts with empty data in every run: A B A B .. (3)
#   --warmup   seconds that each combination runs before any is measured (7)
#   --seconds  seconds that each combination is measured (8)
#   --ids      the number of open transactions (100000)
#   --out      folder for results; figures that it contains already are included (default bench/target/transactions/TIME)
# Other work on the machine spoils the times.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="rates wide open" nodes="1 3" runs=3 warmup=7 seconds=8 ids=100000
OPTIONS='what|nodes|runs|warmup|seconds|ids'
. "$here/driver.sh"

measure() { # PROGRAM OPTION..
  load "$1" "pids=$(pids)" "warmup=$warmup" "seconds=$seconds" "${@:2}" >&2
}

rates() {
  topic rates 10
  measure Transactions topic=rates partitions=1,10 producers=1,16
}

wide() {
  [ "$size" = 1 ] || return 0
  topic wide 1000
  measure Transactions topic=wide partitions=1000 producers=1 records=1000
}

open() {
  [ "$BROKER-$size" = sluice-1 ] || return 0
  topic open 1000
  measure OpenTransactions topic=open partitions=1000 "ids=$ids" "pid=$(cat "$(pid_file 1)")"
}

for run in $(seq "$runs"); do
  for size in $nodes; do
    for BROKER in $brokers; do
      echo "run $run: $BROKER on $size node(s), after $SECONDS s" >&2
      fill_page_cache "$out/cache"
      start "$size"
      for part in $what; do
        case $part in
        rates | wide | open) $part ;;
        *) echo "unknown part $part" >&2; exit 2 ;;
        esac
      done
      stop
    done
  done
done
"$here/transactions-table.py" "$out/figures.jsonl" | tee "$out/table.md"
echo "figures and tables in $out" >&2
