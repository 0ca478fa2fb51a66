#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What the scrubber adds to the CPU of the write workload, and how long the repair of one segment takes.

Needs Linux, a distribution below deploy/target, and the tools of bench/setup.sh. Prints one line of JSON for each turn, and a summary.
"""
import argparse
import contextlib
import json
import os
import pathlib
import signal
import statistics
import subprocess
import tempfile
import time
import urllib.error
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
TOOLS = os.environ.get('BENCH_LIBS', HERE / 'target/tools')
KAFKA = 20000 + os.getpid() % 2000
HTTP = KAFKA + 2000
DEFAULT_RATE = 4 << 20


def call(method, path, body=None, node=1):
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f'http://127.0.0.1:{HTTP + node - 1}{path}', data, {'Content-Type': 'application/json'}, method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
        return json.loads(answer.read() or 'null')


def wait(what, condition):
    deadline = time.monotonic() + 60
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise SystemExit(f'gave up waiting for {what}')
        time.sleep(0.1)
    return result


def show(**figures):
    print(json.dumps({name: round(value, 3) for name, value in figures.items()}), flush=True)


def reports():
    return call('GET', '/v1/scrub')['nodes']


def write(topic, records):
    """The workload w2 of run.sh."""
    subprocess.run(['java', '-Xmx512M', f'-Dlog4j2.configurationFile={HERE}/log4j2.properties', '-cp', f'{TOOLS}/*',
                    'org.apache.kafka.tools.ProducerPerformance', '--bootstrap-server', f'127.0.0.1:{KAFKA}', '--topic', topic,
                    '--num-records', str(int(records)), '--record-size', '1024', '--throughput', '-1',
                    '--command-property', 'acks=all', 'batch.size=131072', 'linger.ms=5'], check=True, stdout=subprocess.DEVNULL)


def uncache(files):
    for file in files:
        with file.open('rb') as opened:
            os.fsync(opened.fileno())
            os.posix_fadvise(opened.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def cpu_seconds(pid):
    """Of the whole node, and of its scrubber's thread."""
    ticks = pathlib.Path(f'/proc/{pid}/stat').read_text().rsplit(')', 1)[1].split()[11:13]
    for task in pathlib.Path(f'/proc/{pid}/task').iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if (task / 'comm').read_text().strip() == 'sluice-scrubber':
                return sum(map(int, ticks)) / os.sysconf('SC_CLK_TCK'), int((task / 'schedstat').read_text().split()[0]) / 1e9
    raise SystemExit('the check has ended before the writes: use a larger --scale')


def cpu(folder, scale, turns):
    """Two runs of the workload differ by more than the scrubber costs, so its thread is measured within each run."""
    pid = int(subprocess.check_output([HERE / 'start-sluice.sh', str(KAFKA), folder], env={**os.environ, 'HTTP_PORT': str(HTTP)}))
    try:
        wait('the node', lambda: ' ready: ' in (folder / 'stdout.log').read_text())
        call('POST', '/v1/topics', {'name': 'old', 'partitions': 6})
        write('old', max(1e6 * scale, 1e5))
        shares = []
        for turn in range(turns):
            uncache(folder.glob('data/topics/old/*/*.log'))
            call('POST', '/v1/topics', {'name': f'new-{turn}', 'partitions': 6})
            call('POST', '/v1/scrub', {'bytesPerSecond': DEFAULT_RATE})
            began = time.monotonic()
            wait('the check', lambda: reports()[0]['check']['checkedBytes'])
            before = cpu_seconds(pid)
            write(f'new-{turn}', 1e6 * scale)
            node, scrubber = (end - start for start, end in zip(before, cpu_seconds(pid)))
            shares.append(100 * scrubber / (node - scrubber))
            show(node_cpu_s=node, scrubber_cpu_s=scrubber, added_percent=shares[-1],
                 checked_mib_per_s=reports()[0]['check']['checkedBytes'] / 2**20 / (time.monotonic() - began))
            call('DELETE', f'/v1/topics/new-{turn}')
        show(median_added_percent=statistics.median(shares), min=min(shares), max=max(shares))
    finally:
        os.kill(pid, signal.SIGKILL)


def repair_ms(folder, topic):
    """Empties the leader's second segment. A reader finds that, because a scrub would load the machine meanwhile."""
    leader = wait('a leader', lambda: call('GET', f'/v1/topics/{topic}')['partitions'][0]['leader'])
    segment = sorted(folder.glob(f'node-{leader}/topics/{topic}/*/*.log'))[1]
    good = segment.read_bytes()
    os.truncate(segment, 0)
    began = time.time() * 1000

    def repaired():
        report = next(each for each in reports() if each['node'] == leader)
        ends = [each['time'] for each in report['resolved'] if each['time'] >= began]
        if not ends and not report['damagedRanges']:
            with contextlib.suppress(urllib.error.HTTPError):
                call('GET', f'/v1/topics/{topic}/partitions/0/records?offset={int(segment.stem)}&limit=1', node=leader)
        return not report['damagedRanges'] and ends
    ended = max(wait('the repair', repaired))
    if segment.read_bytes() != good:
        raise SystemExit(f'{segment} is not as it was')
    wait('the lead to return', lambda: call('GET', f'/v1/topics/{topic}')['partitions'][0]['leader'] == leader)
    return ended - began


def repair(folder, scale, turns):
    nodes = {**os.environ, 'BROKER': 'sluice', 'PORT': str(KAFKA), 'DATA': str(folder)}
    segment_bytes = max(1 << 20, int((32 << 20) * scale))
    segments = {'small': 3, 'large': 30}
    try:
        subprocess.run([HERE / 'three-nodes.sh', 'nodes_start'], env=nodes, check=True)
        for topic, count in segments.items():
            call('POST', '/v1/topics', {'name': topic, 'partitions': 1, 'replicas': 3, 'configs': {'segment.bytes': segment_bytes}})
            write(topic, count * segment_bytes / 1024)
        uncache(folder.glob('node-*/topics/*/*/*.log'))
        times = []
        for turn in range(-1, turns):
            pair = {topic: repair_ms(folder, topic) for topic in sorted(segments, reverse=turn % 2 == 0)}
            if turn >= 0:
                times.append(pair)
                show(small_ms=pair['small'], large_ms=pair['large'])
        small, large = (statistics.median(pair[topic] for pair in times) for topic in segments)
        show(segment_mib=segment_bytes / 2**20, median_small_ms=small, median_large_ms=large, ratio=large / small)
    finally:
        subprocess.run([HERE / 'three-nodes.sh', 'nodes_stop', 'KILL'], env=nodes, check=False)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('what', choices=['cpu', 'repair'])
    parser.add_argument('--scale', type=float, default=1, help='multiplies all sizes (default 1)')
    parser.add_argument('--turns', type=int, default=5, help='default 5')
    options = parser.parse_args()
    if 'DISTRIBUTION' not in os.environ:
        os.environ['DISTRIBUTION'] = str(next(HERE.glob('../deploy/target/sluice-*/bin')).parent)
    (HERE / 'target').mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=HERE / 'target') as folder:
        {'cpu': cpu, 'repair': repair}[options.what](pathlib.Path(folder), options.scale, options.turns)


if __name__ == '__main__':
    main()
