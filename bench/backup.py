#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How long a backup pauses writes, how much heap it needs, what a second one uploads, and how long a restore takes.

Needs Linux and a distribution below deploy/target. Prints one line of JSON for each result.
"""
import argparse
import concurrent.futures
import contextlib
import os
import pathlib
import re
import shutil
import signal
import subprocess
import tempfile
import threading
import time

from scrub import HERE, KAFKA, call, show, wait

NODES = (1, 2, 3)
PARTITIONS = 6
MIB = 1 << 20


@contextlib.contextmanager
def cluster(folder, *settings):
    """SIGQUIT makes these nodes collect all garbage, and log what is left."""
    env = {**os.environ, 'PORT': str(KAFKA), 'DATA': str(folder / 'data'), 'TIER_STORE': str(folder / 'store'),
           'SLUICE_JAVA_OPTS': f'-XX:+PrintClassHistogram -Xlog:gc:file={folder}/gc-%p.log'}
    try:
        subprocess.run([HERE / 'three-nodes.sh', 'local_cluster', 'start', *settings], env=env, check=True, stdout=subprocess.DEVNULL)
        yield
    finally:
        subprocess.run([HERE / 'three-nodes.sh', 'nodes_stop', 'KILL'], env=env, check=False)


def finish(job, meanwhile=lambda: time.sleep(0.1)):
    while job['state'] == 'running':
        meanwhile()
        job = call('GET', f'/v1/backups/jobs/{job["id"]}')
    if job['state'] != 'succeeded':
        raise SystemExit(f'the job has failed: {job["error"]}')
    return job


def create(topic, partitions):
    call('POST', '/v1/topics', {'name': topic, 'partitions': partitions, 'replicas': 3})
    wait('the leaders', lambda: all(each['leader'] for each in call('GET', f'/v1/topics/{topic}')['partitions']))


def write(topic, partitions):
    """One record for each element."""
    call('POST', f'/v1/topics/{topic}/records', [{'partition': each, 'value': os.urandom(512).hex()} for each in partitions])


def longest_write_ms(action, argument):
    """Returns it with the result of the action."""
    done = threading.Event()

    def produce(node):
        longest = 0
        while not done.wait(0.005):
            began = time.monotonic()
            call('POST', '/v1/topics/live/records', {'value': os.urandom(512).hex()}, node)
            longest = max(longest, time.monotonic() - began)
        return 1000 * longest
    with concurrent.futures.ThreadPoolExecutor(len(NODES)) as pool:
        waits = pool.map(produce, NODES)
        try:
            result = action(argument)
        finally:
            done.set()
        return max(waits), result


def backup(name):
    return finish(call('POST', '/v1/backups', {'name': name}))


def pause(folder, options):
    with cluster(folder):
        create('live', PARTITIONS)
        longest_write_ms(time.sleep, 5)
        for topics in (0, int(30 * options.scale) or 1):
            for topic in range(topics):
                create(f'idle-{topic}', 100)
                write(f'idle-{topic}', range(100))
            for turn in range(options.turns):
                began = time.monotonic()
                during, job = longest_write_ms(backup, f'{topics}-{turn}')
                seconds = time.monotonic() - began
                show(partitions=job['partitions'], backup_s=seconds, reported_pause_ms=job['pauseMs'], longest_write_ms=during,
                     without_backup_ms=longest_write_ms(time.sleep, seconds)[0])


def live_heap_mib(folder):
    """Of the node that has the most."""
    pids = [int((folder / f'data/node-{node}.pid').read_text()) for node in NODES]

    def collections():
        return [re.findall(r'Pause Full \(Heap Inspection.*->(\d+)M', (folder / f'gc-{pid}.log').read_text()) for pid in pids]
    before = collections()
    for pid in pids:
        os.kill(pid, signal.SIGQUIT)
    wait('the collections', lambda: all(len(new) > len(old) for old, new in zip(before, collections())))
    return max(int(sizes[-1]) for sizes in collections())


def heap(folder, turns):
    """Each backup is deleted, so that the next uploads everything again."""
    idle = live_heap_mib(folder)
    samples = []

    def sample():
        time.sleep(0.2)
        samples.append(live_heap_mib(folder))
    for _ in range(turns):
        job = finish(call('POST', '/v1/backups', {'name': 'heap'}), sample)
        finish(call('DELETE', '/v1/backups/heap'))
    show(data_mib=job['backup']['bytes'] / MIB, idle_heap_mib=idle, largest_heap_mib=max(samples), samples=len(samples))


def fill(mib):
    for chunk in range(max(1, int(2 * mib))):
        write('data', [chunk % PARTITIONS] * 512)


def timed_backup(name):
    began = time.monotonic()
    saved = backup(name)['backup']
    show(data_mib=saved['bytes'] / MIB, uploaded_mib=saved['uploadedBytes'] / MIB, backup_s=time.monotonic() - began)


def stored_bytes(folder):
    return sum(file.stat().st_size for file in folder.glob('data/node-*/topics/data/*/*.log'))


def size(folder, options):
    began = time.monotonic()
    with cluster(folder):
        empty_start = time.monotonic() - began
        create('data', PARTITIONS)
        for mib, turns in ((50, 3), (450, 1)):
            fill(mib * options.scale)
            heap(folder, turns)
        timed_backup('first')
        fill(5 * options.scale)
        timed_backup('second')
    lost = stored_bytes(folder)
    shutil.rmtree(folder / 'data')
    began = time.monotonic()
    with cluster(folder, '-D', 'sluice.tier.restore=true'):
        show(restore_s=time.monotonic() - began, empty_start_s=empty_start, lost_mib=lost / MIB, restored_mib=stored_bytes(folder) / MIB)


def main():
    parts = {'pause': pause, 'size': size}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('what', nargs='?', choices=parts, help='default: both')
    parser.add_argument('--scale', type=float, default=1, help='multiplies the data and the idle partitions (default 1)')
    parser.add_argument('--turns', type=int, default=5, help='backups for each size of the part pause (default 5)')
    options = parser.parse_args()
    if 'DISTRIBUTION' not in os.environ:
        os.environ['DISTRIBUTION'] = str(next(HERE.glob('../deploy/target/sluice-*/bin')).parent)
    (HERE / 'target').mkdir(exist_ok=True)
    for name in [options.what] if options.what else parts:
        with tempfile.TemporaryDirectory(dir=HERE / 'target') as folder:
            parts[name](pathlib.Path(folder), options)


if __name__ == '__main__':
    main()
