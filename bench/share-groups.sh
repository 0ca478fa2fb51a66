#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Share groups on one node of Sluice and of Apache Kafka 4.4.0, in turn on this machine. Prints one JSON line for each measurement.
# Usage: bench/share-groups.sh [--what "rate latency held"] [--brokers "sluice kafka"] [--runs N] [--records N] [--warmup S] [--seconds S] [--out DIR]
#   --what     rate: the server's CPU while one producer feeds 10 consumers; latency: acknowledgements of single records;
#              held: the server's heap while many records are in delivery
#   --runs     each broker starts with empty data in every run (1)
#   --records  records a second, and records in delivery (100000)
#   --warmup   seconds before the rate is measured (30)
#   --seconds  seconds that the rate is measured (15)
#   --out      folder for results (default bench/target/share-groups/TIME)
# Other work on the machine spoils the times.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="rate latency held" runs=1 records=100000 warmup=30 seconds=15
OPTIONS='what|runs|records|warmup|seconds'
. "$here/driver.sh"

for _ in $(seq "$runs"); do
  for BROKER in $brokers; do
    fill_page_cache "$out/cache"
    start 1
    load ShareGroups "pid=$(cat "$(pid_file 1)")" "what=$what" "records=$records" "warmup=$warmup" "seconds=$seconds"
    stop
  done
done
echo "figures in $out" >&2
