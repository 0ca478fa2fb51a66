#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the figures of schemas.sh as a table. Usage: bench/schemas-table.py FILE"""
import statistics
import sys

from tables import print_table, read


def by_label(workload, figure):
    values = {}
    for line in FIGURES:
        if line["w"] == workload and figure in line:
            values.setdefault(line["label"], []).append(line[figure])
    return values


def each(title, workload, figure, digits):
    return [(title.format(label), values, digits) for label, values in by_label(workload, figure).items()]


def rows():
    yield from each("broker CPU s/GB, check of ids {}", "check", "cpu_s_gb", 3)
    if cpu := by_label("check", "cpu_s_gb"):
        yield "CPU that the check adds in a round, %", [100 * (on / off - 1) for on, off in zip(cpu["on"], cpu["off"]) if off], 1
    yield from each("Avro records to JSON a second, one core", "decode", "records_s", 0)
    yield from each("decodings of a record for {}", "decode", "decodings_per_record", 3)
    for quantile in ("p50", "p99"):
        for size, times in by_label("register", quantile + "_ms").items():
            if size != "1":
                yield f"registration among {int(size):,} schemas, {quantile} ms", times, 1
            elif quantile == "p50":
                yield "the first registration, which creates the topic, ms", times, 0
    if starts := by_label("load", "last_schema_ms"):
        one = starts.pop("1")
        yield "start until the only schema is served, ms", one, 0
        for size, times in starts.items():
            yield f"what {int(size):,} schemas add to it, ms", [time - statistics.median(one) for time in times], 0
    yield from each("start without schemas, {} distribution, ms", "startup", "startup_ms", 0)
    yield from each("RSS without schemas, {} distribution, MB", "startup", "idle_rss_mb", 0)


def cells(title: str, values: list[float], digits: int) -> tuple[str, str, str]:
    quartiles = statistics.quantiles(values, method="inclusive")[::2] if len(values) > 1 else []
    return title, f"{statistics.median(values):,.{digits}f}", " to ".join(f"{value:,.{digits}f}" for value in quartiles)


FIGURES = read(sys.argv[1])
print_table(("figure", "median", "quartiles"), (cells(*row) for row in rows()))
