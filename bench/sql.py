#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What SQL costs on one new node with default settings: answers, lookups, readers of a live query, and idle queries.

Needs Linux and a distribution below deploy/target. Other work on the machine spoils the times.
"""
import argparse
import http.client
import json
import os
import pathlib
import selectors
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.parse

HERE = pathlib.Path(__file__).resolve().parent
# Rounds of lookups until both JVMs have compiled their code. Before that, the compilers take both of two cores.
WARM_UP = 6


class Node:
    def __init__(self, folder):
        self.port = 22000 + os.getpid() % 2000
        environment = {**os.environ, 'HTTP_PORT': str(self.port), 'DISTRIBUTION': str(next(HERE.glob('../deploy/target/sluice-*/bin')).parent)}
        self.pid = int(subprocess.check_output([HERE / 'start-sluice.sh', str(self.port - 2000), folder], env=environment))
        wait(lambda: ' ready: ' in pathlib.Path(folder, 'stdout.log').read_text())
        self.http = http.client.HTTPConnection('127.0.0.1', self.port)

    def run(self, sql, **parameters):
        """The rows of the last statement, and the milliseconds."""
        began = time.monotonic()
        self.http.request('POST', '/v1/sql', json.dumps({'sql': sql, 'parameters': parameters}).encode(), {'Content-Type': 'application/json'})
        answer = json.load(self.http.getresponse())
        if 'detail' in answer:
            raise SystemExit(answer['detail'])
        return answer['results'][-1].get('rows'), (time.monotonic() - began) * 1000

    def process_megabytes(self):
        child = subprocess.check_output(['pgrep', '-P', str(self.pid)], text=True).split()[0]
        return int(pathlib.Path(f'/proc/{child}/statm').read_text().split()[1]) * os.sysconf('SC_PAGE_SIZE') / 1e6


def wait(condition):
    deadline = time.monotonic() + 180
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit('the node has not done its work in three minutes')
        time.sleep(0.1)


def show(name, times):
    p99 = sorted(times)[int(len(times) * 0.99)]
    print(f'{name}: p50 {statistics.median(times):.1f} ms, p99 {p99:.1f} ms, at most {max(times):.0f} ms, {len(times)} times', flush=True)


def lookups(node, count):
    node.run("CREATE TABLE prices (item INT PRIMARY KEY, price INT) WITH (kafka_topic = 'prices', partitions = 1, value_format = 'JSON')")
    node.run('INSERT INTO prices VALUES ' + ', '.join(f'({item}, {item})' for item in range(10_000)))
    times = []
    for item in range(WARM_UP * count + count):
        rows, took = node.run('SELECT price FROM prices WHERE item = :item', item=item % 10_000)
        if rows != [[item % 10_000]]:
            raise SystemExit(f'the lookup of {item} gives {rows}')
        times.append(took)
    show(f'lookup by key, after {count} others', times[count:2 * count])
    show(f'lookup by key, after {WARM_UP * count} others', times[-count:])


def readers(node, count, rows):
    request = f"GET /v1/sql/events?sql={urllib.parse.quote('SELECT item FROM orders EMIT CHANGES')} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n"
    selector = selectors.DefaultSelector()
    for _ in range(count):
        reader = socket.create_connection(('127.0.0.1', node.port))
        reader.sendall(request.encode())
        selector.register(reader, selectors.EVENT_READ)

    def arrivals(marker):
        began, received, times = time.monotonic(), {}, {}
        while len(times) < count:
            for key, _ in selector.select(60) or sys.exit(f'only {len(times)} readers have got {marker}: {list(received.values())[-1:]}'):
                received[key.fd] = received.get(key.fd, b'') + key.fileobj.recv(65536)
                if marker in received[key.fd]:
                    times.setdefault(key.fd, (time.monotonic() - began) * 1000)
        return list(times.values())

    arrivals(b'"columns"')
    times = []
    for row in range(rows):
        inserted = node.run('INSERT INTO orders (item) VALUES (:item)', item=f'item-{row}')[1]
        times += [inserted + later for later in arrivals(f'"item-{row}"'.encode())]
    show(f'from INSERT to {count} readers of one live query', times)
    for key in list(selector.get_map().values()):
        key.fileobj.close()


def idle_queries(node, count):
    bodies = ['STREAM q{} AS SELECT * FROM orders WHERE amount > 5', 'TABLE q{} AS SELECT item, SUM(amount) AS total FROM orders GROUP BY item']
    show('CREATE ... AS SELECT', [node.run('CREATE ' + bodies[number % 2].format(number))[1] for number in range(count)])
    wait(lambda: all(query[1] == 'running' for query in node.run('SHOW QUERIES')[0]))
    time.sleep(20)
    print(f'SQL process with {count} idle queries, half of them with state: {node.process_megabytes():.0f} MB')


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--scale', type=float, default=1, help='multiplies the numbers of lookups, readers and queries')
    scale = parser.parse_args().scale
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        node = Node(folder)
        try:
            first = "CREATE STREAM orders (item STRING, amount INT) WITH (kafka_topic = 'orders', partitions = 1, value_format = 'JSON')"
            print(f'first statement: {node.run(first)[1]:.0f} ms', flush=True)
            lookups(node, int(5000 * scale))
            readers(node, int(1000 * scale), 200)
            idle_queries(node, int(50 * scale))
        finally:
            os.killpg(node.pid, signal.SIGKILL)


if __name__ == '__main__':
    main()
