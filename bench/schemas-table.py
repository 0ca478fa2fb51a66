#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the figures of schemas.sh as a table. Usage: bench/schemas-table.py FILE"""
import json
import statistics
import sys


def by_label(workload, figure):
    values = {}
    for line in FIGURES:
        if line["w"] == workload and figure in line and line.get("round", 0) >= 0:
            values.setdefault(line["label"], []).append(line[figure])
    return values


def each(title, workload, figure, digits, goal=""):
    return [(title.format(label), values, digits, goal) for label, values in by_label(workload, figure).items()]


def rows():
    yield from each("broker CPU s/GB, check of ids {}", "check", "cpu_s_gb", 3)
    if cpu := by_label("check", "cpu_s_gb"):
        yield "CPU that the check adds in a round, %", [100 * (on / off - 1) for on, off in zip(cpu["on"], cpu["off"]) if off], 1, "at most 5"
    yield from each("Avro records to JSON a second, one core", "decode", "records_s", 0, "1,000,000")
    yield from each("decodings of a record for {}", "decode", "decodings_per_record", 3, "1")
    for quantile in ("p50", "p99"):
        for size, times in by_label("register", quantile + "_ms").items():
            if size != "1":
                yield f"registration among {int(size):,} schemas, {quantile} ms", times, 1, "under 20"
            elif quantile == "p50":
                yield "the first registration, which creates the topic, ms", times, 0, ""
    if starts := by_label("load", "last_schema_ms"):
        one = starts.pop("1")
        yield "start until the only schema is served, ms", one, 0, ""
        for (size, times), goal in zip(starts.items(), ("under 1,000", "at most ten times that")):
            yield f"what {int(size):,} schemas add to it, ms", [time - statistics.median(one) for time in times], 0, goal
    yield from each("start without schemas, {} distribution, ms", "startup", "startup_ms", 0)
    yield from each("RSS without schemas, {} distribution, MB", "startup", "idle_rss_mb", 0)


with open(sys.argv[1]) as file:
    FIGURES = [json.loads(line) for line in file if line.startswith("{")]
print("| figure | median | quartiles | goal |\n|---|---|---|---|")
for title, values, digits, goal in rows():
    quartiles = statistics.quantiles(values, method="inclusive")[::2] if len(values) > 1 else []
    print(f"| {title} | {statistics.median(values):,.{digits}f} | {' to '.join(f'{value:,.{digits}f}' for value in quartiles)} | {goal} |")
