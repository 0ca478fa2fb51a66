#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the medians of security.sh's figures as tables. Usage: bench/security-table.py FILE"""
import statistics
import sys

from tables import column, print_table, read

BROKERS = {"boringssl": "Sluice, BoringSSL", "jdk": "Sluice, JDK", "kafka": "Kafka"}
CLIENTS = {"tls": "light", "java": "Java"}


def values(workload, label, figure):
    return column(FIGURES, figure, w=workload, label=label)


def median(workload, label, figure):
    return statistics.median(values(workload, label, figure) or [0])


def throughput():
    yield "client", "over TLS", "broker", "MB/s", "ratio to Kafka", "broker CPU s/GB"
    for part, client in CLIENTS.items():
        for way in ("produce", "consume"):
            workload = f"{part} {way}"
            kafka = median(workload, "kafka", "mb_s")
            for label, name in BROKERS.items():
                if rate := median(workload, label, "mb_s"):
                    ratio = f"{rate / kafka:.2f}" if kafka and label != "kafka" else ""
                    yield client, way, name, f"{rate:,.0f}", ratio, f"{median(workload, label, 'cpu_s_gb'):.2f}"


def connections():
    yield "broker", "new TLS connections a minute", "p99 ms without", "p99 ms with", "difference"
    for label, name in BROKERS.items():
        if quiet := median("connections 0", label, "p99_ms"):
            for rate in (1000, 10000):
                busy, reached = (median(f"connections {rate}", label, figure) for figure in ("p99_ms", "per_minute"))
                yield name, f"{reached:,.0f}", f"{quiet:.2f}", f"{busy:.2f}", f"{busy - quiet:+.2f}"


def authorizer():
    yield "without TLS", "MB/s without the authorizer", "MB/s with it", "median ratio of the rounds", "quartiles"
    for way in ("produce", "consume", "one record a request"):
        on, off = (values(f"authorizer {way}", label, "mb_s") for label in ("on", "off"))
        if on:
            low, middle, high = statistics.quantiles(a / b for a, b in zip(on, off))
            rates = (f"{statistics.median(rounds):,.0f}" for rounds in (off, on))
            yield way, *rates, f"{middle:.3f}", f"{low:.3f} to {high:.3f}"


FIGURES = read(sys.argv[1])
for heading, *rows in (throughput(), connections(), authorizer()):
    print_table(heading, rows)
