# SPDX-License-Identifier: Apache-2.0
"""Reads the JSON lines of a benchmark, and prints Markdown tables."""
import json
import statistics
from collections.abc import Iterable, Sequence
from typing import Any, Optional

Run = dict[str, Any]


def read(path: str) -> list[Run]:
    """Leaves out the rounds of warm-up, which have negative numbers."""
    with open(path) as file:
        runs = [json.loads(line) for line in file if line.startswith("{")]
    return [run for run in runs if run.get("round", 0) >= 0]


def select(runs: list[Run], **wanted: object) -> list[Run]:
    return [run for run in runs if wanted.items() <= run.items()]


def column(runs: list[Run], figure: str, **wanted: object) -> list[Any]:
    return [run[figure] for run in select(runs, **wanted) if figure in run]


def is_incomplete(run: Run) -> bool:
    return run.get("rc", 0) != 0 or run.get("records", 0) < run.get("asked", 0)


def number(value: Optional[float]) -> str:
    return "-" if value is None else f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"


def median_and_range(values: Sequence[float]) -> str:
    if not values:
        return number(None)
    low, high = min(values), max(values)
    return number(statistics.median(values)) + (f" ({number(low)}..{number(high)})" if low < high else "")


def print_table(heading: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    """Prints nothing if there are no rows."""
    if body := list(rows):
        for row in (heading, ["---"] * len(heading), *body):
            print("| " + " | ".join(map(str, row)) + " |")
        print()
