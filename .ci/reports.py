#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the slowest test classes, and the skipped and failed tests, from the reports of Surefire and Failsafe: .ci/reports.py FOLDER [COUNT]"""
import sys
from pathlib import Path
from xml.etree import ElementTree


def root_cause(trace: str) -> str:
    """Maven's summary has only the outermost message, which may not say what went wrong."""
    return ' '.join(trace.rpartition('\nCaused by: ')[2].partition('\n\tat ')[0].split())


def main(folder: Path, count: int) -> None:
    classes: list[tuple[float, str, str]] = []
    skipped: list[str] = []
    failed: list[str] = []
    for report in folder.rglob('TEST-*.xml'):
        suite = ElementTree.parse(report).getroot()
        name = suite.get('name', '').removeprefix('io.sluice.')
        classes.append((float(suite.get('time', '0')), report.relative_to(folder).parts[0], name))
        for case in suite.iter('testcase'):
            for skip in case.iter('skipped'):
                reason = skip.get('message') or (skip.text or '').strip().partition('\n')[0].partition(': ')[2]
                skipped.append(f"{name}.{case.get('name')}: {reason[:160]}")
            for failure in case.findall('failure') + case.findall('error'):
                failed.append(f"{name}.{case.get('name')}: {root_cause(failure.text or '')[:600]}")
    print(f'the {min(count, len(classes))} slowest of {len(classes)} test classes:')
    for seconds, stage, name in sorted(classes, reverse=True)[:count]:
        print(f'{seconds:7.1f} s  {stage:<14} {name}')
    print(f'\nskipped tests: {len(skipped)}')
    for line in skipped:
        print(f'    {line}')
    print(f'\nfailed tests: {len(failed)}')
    for line in failed:
        print(f'    {line}')


if __name__ == '__main__':
    main(Path(sys.argv[1]), int(sys.argv[2]) if len(sys.argv) > 2 else 30)
