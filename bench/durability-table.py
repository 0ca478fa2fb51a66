#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the table of durability.sh. Usage: durability-table.py FIGURES.jsonl"""
import sys

from tables import Run, column, is_incomplete, median_and_range, print_table, read

BROKERS = ("sluice", "kafka", "kafka-forced")
WRITES = {"rec_s": "records/s", "p99_ms": "p99, ms", "cpu_s_per_GB": "CPU with writeback, s/GB", "disk_ratio": "bytes to the disk for each byte"}
LATENCY = {"p50_ms": "p50, ms", "p99_ms": "p99, ms"}
SLOW = {**LATENCY, "forces_s": "forces/s"}
WORKLOADS = {
    "w1": ("100 B, `acks=1`, 1 partition", WRITES),
    "w2": ("1 KiB, 6 partitions", WRITES),
    "w7": ("1 KiB, 1,000 partitions", WRITES),
    "w8": ("one record in each request", WRITES),
    "w4": ("read a backlog", {"fetch_mb_s": "MB/s"}),
    "w5-acksall": ("from producer to consumer", LATENCY),
    "slow-10": ("a slow disk, 10 partitions", SLOW),
    "slow-1000": ("a slow disk, 1,000 partitions", SLOW),
    "start-kill": ("a start after `kill -9`", {"start_ms": "ms"}),
    "start-cut": ("a start after a power cut", {"start_ms": "ms"}),
}


def with_totals(run: Run) -> Run:
    if "disk_bytes" not in run:
        return run
    cpu = (run["srv_cpu_s"] + run["writeback_s"]) / run["record_bytes"] * 1e9
    return {**run, "cpu_s_per_GB": cpu, "disk_ratio": run["disk_bytes"] / run["record_bytes"] / run["nodes"]}


def main() -> None:
    runs = [with_totals(run) for run in read(sys.argv[1])]
    for run in filter(is_incomplete, runs):
        print(f"incomplete, and left out: {run}", file=sys.stderr)
    runs = [run for run in runs if not is_incomplete(run)]
    rows = [
        [nodes, title, name, *(median_and_range(column(runs, figure, nodes=nodes, w=workload, label=broker)) for broker in BROKERS)]
        for nodes in (1, 3)
        for workload, (title, figures) in WORKLOADS.items()
        for figure, name in figures.items()
        if column(runs, figure, nodes=nodes, w=workload)
    ]
    print_table(["nodes", "workload", "figure", "Sluice", "Kafka", "Kafka, forced"], rows)


if __name__ == "__main__":
    main()
