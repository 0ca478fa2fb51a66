#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Consumer and streams groups on one node of Sluice and of Apache Kafka 4.4.0, in turn. Prints one line of JSON for each result.
# Usage: bench/groups.sh [--what "gaps many tasks"] [--brokers "sluice kafka"] [--members N] [--partitions N] [--seconds S] [--out DIR]
#   --what        gaps: 3 members read 12 partitions, a fourth joins, one dies; many: the heartbeats and a rebalance of a large group;
#                 tasks: instances of Kafka Streams applications join and leave
#   --members     of the large group (10000)
#   --partitions  of its topic (1000)
#   --seconds     length of each phase of gaps and tasks (12)
#   --out         folder for results (default bench/target/groups/TIME)
# For gaps, the session timeout is 7 seconds. Other work on the machine spoils the times.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
what="gaps many tasks" members=10000 partitions=1000 seconds=12 session=7
OPTIONS='what|members|partitions|seconds'
. "$here/driver.sh"

measure() { # PROGRAM PARTITIONS OPTIONS [SETTING..]
  local options
  read -ra options <<<"$3"
  start 1 "${@:4}"
  topic orders "$2"
  load "$1" topic=orders "pid=$(cat "$(pid_file 1)")" "${options[@]}"
  stop
}

for part in $what; do
  for BROKER in $brokers; do
    case $part in
    gaps) measure Rebalances 12 "seconds=$seconds session=$session" group.consumer.{min.,}session.timeout.ms=$((session * 1000)) ;;
    many) measure ManyMembers "$partitions" "members=$members" ;;
    tasks) measure TaskRebalances 12 "seconds=$seconds state=$DATA/state" ;;
    *) echo "unknown part $part" >&2; exit 2 ;;
    esac
  done
done
