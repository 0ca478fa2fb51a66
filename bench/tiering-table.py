#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the figures of tiering.sh as a table. Usage: bench/tiering-table.py FILE"""
import sys

from tables import column, is_incomplete, median_and_range, print_table, read


def values(workload, figure, label="sluice"):
    return column(FIGURES, figure, w=workload, label=label)


def rows():
    """Each is a title, Sluice's values, and those to compare them with."""
    for title, workload, figure in (
        ("write until all is evicted, CPU s; Kafka", "w2-evicted", "srv_cpu_s"),
        ("write, records/s; Kafka", "w2", "rec_s"),
        ("write, p99 ms; Kafka", "w2", "p99_ms"),
        ("share of the records in the store only; Kafka", "w2-evicted", "share"),
        ("read, CPU s/GB; Kafka", "w4", "srv_cpu_s_per_GB"),
        ("read, MB/s; Kafka", "w4", "fetch_mb_s"),
    ):
        yield title, values(workload, figure), values(workload, figure, "kafka")
    yield "write, p99 ms; without tiering", values("w2", "p99_ms"), values("w2", "p99_ms", "sluice-untiered")
    yield "latency of 50 ms: first record, ms", values("first", "first_record_ms"), []
    yield "latency of 50 ms: one partition, MB/s", values("history", "mb_s"), []
    yield "live reader beside that, p99 ms; alone", values("live-beside-history", "p99_ms"), values("live-alone", "p99_ms")
    yield ("the same; beside a reader of local records", values("live-beside-history", "p99_ms"), values("live-beside-on-disk", "p99_ms"))
    yield "ten times the disk: refused records", values("disk-write", "refused"), []
    yield "ten times the disk: records read; written", values("disk-read", "records"), values("disk-write", "records")
    yield "new replica: copied, MB", values("replica", "copied_mb"), []
    yield "new replica: in sync, ms", values("replica", "in_sync_ms"), []
    for objects in sorted({line["label"] for line in FIGURES if line["w"] == "lookup"} - {"10"}):
        yield (f"{int(objects):,} objects: start, ms; 10 objects",
               values("objects-start", "startup_ms", objects), values("objects-start", "startup_ms", "10"))
        yield f"{int(objects):,} objects: GETs of a time look-up", values("lookup", "gets", objects), []
    yield "outage: refused records", values("outage", "refused"), []
    yield "outage: records that the live reader missed", values("outage", "unread"), []
    yield "outage: live reader, longest wait, ms", values("outage", "max_ms"), []
    yield "outage: uploads catch up, s", values("outage-caught-up", "waited_s"), []
    for workload, figure in (("startup", "startup_ms"), ("w0", "srv_cpu_s_per_M"), ("w2", "srv_cpu_s_per_GB"), ("w2", "p99_ms"),
                             ("w4", "srv_cpu_s_per_GB"), ("w8", "srv_cpu_s_per_M"), ("w8", "srv_rss_mb")):
        yield f"no tiering: {workload}, {figure}; the other build", values(workload, figure, "this"), values(workload, figure, "other")


FIGURES = read(sys.argv[1])
print_table(
    ("figure; compared with", "Sluice", "other", "ratio"),
    ((title, *map(median_and_range, (own, others, [a / b for a, b in zip(own, others) if b]))) for title, own, others in rows() if own))
if failed := [line for line in FIGURES if is_incomplete(line)]:
    sys.exit(f"incomplete runs: {failed}")
