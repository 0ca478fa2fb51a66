#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the medians of transactions.sh's figures as tables. Usage: bench/transactions-table.py FILE"""
import statistics
import sys

from tables import Run, column, number, print_table, read, select

# heading, figure
COLUMNS = [
    ("transactions/s", "txn_s"),
    ("server CPU ms each", "srv_cpu_ms"),
    ("commit p50 ms", "p50_ms"),
    ("commit p99 ms", "p99_ms"),
]
# heading, workload, figure
LIMITS = [
    ("transaction over 1,000 partitions: commit p50 ms", "wide", "p50_ms"),
    ("the same: server CPU ms", "wide", "srv_cpu_ms"),
    ("ids with an open transaction", "open", "open"),
    ("the heap that they need, MB", "open", "heap_growth_mb"),
    ("the whole heap with them, MB", "open", "heap_mb"),
]


def medians(lines, figure):
    """Sluice's and Kafka's; None for a broker that was not measured."""
    values = (column(lines, figure, label=broker) for broker in ("sluice", "kafka"))
    return [statistics.median(found) if found else None for found in values]


def comparison(runs: list[Run], figure: str) -> str:
    ours, theirs = medians(runs, figure)
    return f"{number(ours)} / {number(theirs)}" + (f" = {ours / theirs:.2f}" if ours is not None and theirs else "")


def rate_row(nodes: int, partitions: int, producers: int) -> tuple[object, ...]:
    runs = select(FIGURES, w="rates", nodes=nodes, partitions=partitions, producers=producers)
    return nodes, partitions, producers, *(comparison(runs, figure) for _, figure in COLUMNS), len(select(runs, label=runs[0]["label"]))


FIGURES = read(sys.argv[1])
if sizes := sorted({(run["nodes"], run["partitions"], run["producers"]) for run in select(FIGURES, w="rates")}):
    print("Each cell shows Sluice / Kafka = ratio.\n")
    print_table(("nodes", "partitions", "producers", *(heading for heading, _ in COLUMNS), "runs"), (rate_row(*size) for size in sizes))
print_table(
    ("one node", "Sluice", "Kafka"),
    ((heading, *map(number, medians(select(FIGURES, w=workload), figure))) for heading, workload, figure in LIMITS))
