#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the slowest test classes and the skipped tests, from the reports of Surefire and Failsafe in a folder: .ci/reports.py FOLDER [COUNT]"""
import sys
from pathlib import Path
from xml.etree import ElementTree


def main(folder: Path, count: int) -> None:
    classes: list[tuple[float, str, str]] = []
    skipped: list[str] = []
    for report in folder.rglob('TEST-*.xml'):
        suite = ElementTree.parse(report).getroot()
        name = suite.get('name', '').removeprefix('io.sluice.')
        classes.append((float(suite.get('time', '0')), report.relative_to(folder).parts[0], name))
        for case in suite.iter('testcase'):
            for skip in case.iter('skipped'):
                reason = skip.get('message') or (skip.text or '').strip().partition('\n')[0].partition(': ')[2]
                skipped.append(f"{name}.{case.get('name')}: {reason[:160]}")
    print(f'the {min(count, len(classes))} slowest of {len(classes)} test classes:')
    for seconds, stage, name in sorted(classes, reverse=True)[:count]:
        print(f'{seconds:7.1f} s  {stage:<14} {name}')
    print(f'\nskipped tests: {len(skipped)}')
    for line in skipped:
        print(f'    {line}')


if __name__ == '__main__':
    main(Path(sys.argv[1]), int(sys.argv[2]) if len(sys.argv) > 2 else 30)
