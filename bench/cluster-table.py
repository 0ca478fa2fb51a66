#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The table of cluster.sh's figures. Usage: bench/cluster-table.py FILE"""
import json
import statistics
import sys

from tables import column, is_incomplete, number, print_table, read

lines = read(sys.argv[1])


def values(broker, workload, figure):
    return [max(v) if isinstance(v, list) else v for v in column(lines, figure, label=broker, w=workload)]


median, worst = ("median", statistics.median), ("worst", max)
# what, workload, figure, how
ROWS = [
    ("kill -9 of a leader's node: longest gap in acks, ms", "kill", "longest_gap_ms", median),
    ("the same", "kill", "longest_gap_ms", worst),
    ("kill -9 of leader, controller, sharding coordinator in one: gap, ms", "controller", "longest_gap_ms", median),
    ("the same", "controller", "longest_gap_ms", worst),
    ("SIGTERM of a leader's node: gap, ms", "term", "longest_gap_ms", median),
    ("the same", "term", "longest_gap_ms", worst),
    ("w2, three replicas: CPU of all nodes, s/GB", "w2", "srv_cpu_s_per_GB", median),
    ("w2: records/s", "w2", "rec_s", median),
    ("w2: RSS of all nodes, MB", "w2", "srv_rss_mb", median),
    ("w6, acks=all at 2,000/s of 1 KiB: p50 ms", "w6", "p50_ms", median),
    ("w6: p99 ms", "w6", "p99_ms", median),
    ("3,000 partitions, three replicas: all serving, ms", "3000-partitions", "all_serving_ms", median),
    ("a node back after 60 s: caught up, ms from its start", "away", "caught_up_ms", median),
    ("the same, ms from being ready", "away", "caught_up_after_ready_ms", median),
    ("p99 of the producer before, ms", "away", "p99_before_ms", median),
    ("p99 while it was away, ms", "away", "p99_away_ms", median),
    ("p99 while it caught up, ms", "away", "p99_catching_up_ms", median),
    ("idle, 1,000 partitions: CPU of the busiest node, % of a core", "idle", "cpu_percent", worst),
    ("idle: RSS of all nodes, MB", "idle", "rss_mb", median),
    ("full load: members taken for dead", "alarms", "downed", worst),
]

rows = []
for what, workload, figure, (name, how) in ROWS:
    brokers = [values(broker, workload, figure) for broker in ("sluice", "kafka")]
    if any(brokers):
        rows.append((what, name, *(number(how(runs) if runs else None) for runs in brokers), *map(len, brokers)))
print_table(("what", "", "Sluice", "Kafka", "runs of Sluice", "runs of Kafka"), rows)
for run in lines:
    if is_incomplete(run) or any(run.get(fault) for fault in ("lost", "doubled", "reordered", "elsewhere")):
        print(f"Not as it should be: {json.dumps(run)}\n")
