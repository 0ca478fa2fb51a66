#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the figures of tiering.sh as a table. Usage: bench/tiering-table.py FILE"""
import json
import statistics
import sys


def values(workload, figure, label="sluice"):
    return [line[figure] for line in FIGURES if line["w"] == workload and line["label"] == label and figure in line]


def rows():
    """Each is a title, Sluice's values, those to compare them with, and the goal."""
    for title, workload, figure, goal in (
        ("write until all is evicted, CPU s; Kafka", "w2-evicted", "srv_cpu_s", "at most 0.6"),
        ("write, records/s; Kafka", "w2", "rec_s", ""),
        ("write, p99 ms; Kafka", "w2", "p99_ms", ""),
        ("share of the records in the store only; Kafka", "w2-evicted", "share", ""),
        ("read, CPU s/GB; Kafka", "w4", "srv_cpu_s_per_GB", "at most 0.7"),
        ("read, MB/s; Kafka", "w4", "fetch_mb_s", ""),
    ):
        yield title, values(workload, figure), values(workload, figure, "kafka"), goal
    yield "write, p99 ms; without tiering", values("w2", "p99_ms"), values("w2", "p99_ms", "sluice-untiered"), "at most 1.2"
    yield "latency of 50 ms: first record, ms", values("first", "first_record_ms"), [], "under 300"
    yield "latency of 50 ms: one partition, MB/s", values("history", "mb_s"), [], "100"
    yield "live reader beside that, p99 ms; alone", values("live-beside-history", "p99_ms"), values("live-alone", "p99_ms"), "at most 1.2"
    yield ("the same; beside a reader of local records", values("live-beside-history", "p99_ms"), values("live-beside-on-disk", "p99_ms"), "")
    yield "ten times the disk: refused records", values("disk-write", "refused"), [], "0"
    yield "ten times the disk: records read; written", values("disk-read", "records"), values("disk-write", "records"), "all"
    yield "new replica: copied, MB", values("replica", "copied_mb"), [], "at most two segments"
    yield "new replica: in sync, ms", values("replica", "in_sync_ms"), [], "at most 5,000"
    for objects in sorted({line["label"] for line in FIGURES if line["w"] == "lookup"} - {"10"}):
        yield (f"{int(objects):,} objects: start, ms; 10 objects",
               values("objects-start", "startup_ms", objects), values("objects-start", "startup_ms", "10"), "no slower")
        yield f"{int(objects):,} objects: GETs of a time look-up", values("lookup", "gets", objects), [], "at most 4"
    yield "outage: refused records", values("outage", "refused"), [], "0"
    yield "outage: records that the live reader missed", values("outage", "unread"), [], "0"
    yield "outage: live reader, longest wait, ms", values("outage", "max_ms"), [], ""
    yield "outage: uploads catch up, s", values("outage-caught-up", "waited_s"), [], ""
    for workload, figure in (("startup", "startup_ms"), ("w0", "srv_cpu_s_per_M"), ("w2", "srv_cpu_s_per_GB"), ("w2", "p99_ms"),
                             ("w4", "srv_cpu_s_per_GB"), ("w8", "srv_cpu_s_per_M"), ("w8", "srv_rss_mb")):
        yield f"no tiering: {workload}, {figure}; the other build", values(workload, figure, "this"), values(workload, figure, "other"), ""


def shown(numbers):
    def one(number):
        return f"{number:,.0f}" if number >= 100 else f"{number:.3g}"
    if not numbers:
        return ""
    return one(statistics.median(numbers)) + (f" ({one(min(numbers))}..{one(max(numbers))})" if min(numbers) < max(numbers) else "")


with open(sys.argv[1]) as file:
    FIGURES = [json.loads(line) for line in file]
print("| figure; compared with | Sluice | other | ratio | goal |\n|---|---|---|---|---|")
for title, own, others, goal in rows():
    if own:
        print(f"| {title} | {shown(own)} | {shown(others)} | {shown([a / b for a, b in zip(own, others) if b])} | {goal} |")
if failed := [line for line in FIGURES if line.get("rc", 0) != 0 or line.get("records", 0) < line.get("asked", 0)]:
    sys.exit(f"incomplete runs: {failed}")
