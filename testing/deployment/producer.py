#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Writes numbered records through a scenario, and checks them: producer.py write|await|verify FOLDER.

FOLDER/arguments has the topic and then the client's settings, one a line.
"""
import itertools
import signal
import sys
import threading
import time
from pathlib import Path
from typing import NamedTuple, Optional

from confluent_kafka import Consumer, KafkaError, Message, Producer, TopicPartition

PATIENCE_SECONDS = 120


class Record(NamedTuple):
    partition: int
    offset: int
    number: int


def record_of(message: Message) -> Record:
    return Record(message.partition(), message.offset(), int(message.value()))


def acknowledged(folder: Path) -> list[Record]:
    # The last line may still be incomplete.
    return [Record(*map(int, line.split())) for line in (folder / "acknowledged").read_text().split("\n")[:-1]]


def write(folder: Path, topic: str, settings: dict[str, str]) -> None:
    stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopped.set())
    producer = Producer({"enable.idempotence": True, "message.timeout.ms": 0, "reconnect.backoff.max.ms": 2000, **settings})
    while not (partitions := len(producer.list_topics(topic, PATIENCE_SECONDS).topics[topic].partitions)):
        time.sleep(0.2)
    with open(folder / "acknowledged", "w", buffering=1) as file:
        def delivered(error: Optional[KafkaError], message: Message) -> None:
            if error:
                sys.exit(f"a record was refused: {error}")
            # The answer to a repeated batch may lack its offset.
            print(message.partition(), -1 if message.offset() is None else message.offset(), int(message.value()), file=file)

        (folder / "partitions.new").write_text(str(partitions))
        (folder / "partitions.new").rename(folder / "partitions")
        for turn in itertools.count():
            if stopped.is_set():
                break
            # The number is a time, so that another process can tell which records were sent after it began to wait.
            producer.produce(topic, str(time.monotonic_ns()), partition=turn % partitions, on_delivery=delivered)
            producer.poll(0)
            time.sleep(0.1)
        producer.flush(PATIENCE_SECONDS)


def await_writes(folder: Path) -> None:
    began = time.monotonic_ns()
    written: set[int] = set()
    while time.monotonic_ns() - began < PATIENCE_SECONDS * 10**9:
        if (folder / "partitions").exists():
            written = {record.partition for record in acknowledged(folder) if record.number > began}
            if len(written) == int((folder / "partitions").read_text()):
                return
        time.sleep(0.3)
    sys.exit(f"within {PATIENCE_SECONDS} s, only the partitions {sorted(written)} acknowledged a new record")


def read(topic: str, partitions: int, settings: dict[str, str]) -> list[Record]:
    consumer = Consumer({"group.id": "verify", "enable.auto.commit": False, "enable.partition.eof": True, "check.crcs": True, **settings})
    unread = set(range(partitions))
    consumer.assign([TopicPartition(topic, partition, 0) for partition in unread])
    records = []
    while unread:
        message = consumer.poll(PATIENCE_SECONDS)
        if message is None:
            sys.exit(f"the partitions {sorted(unread)} could not be read to their end")
        if not message.error():
            records.append(record_of(message))
        elif message.error().code() == KafkaError._PARTITION_EOF:
            unread.discard(message.partition())
        else:
            sys.exit(f"reading failed: {message.error()}")
    consumer.close()
    return records


def verify(folder: Path, topic: str, settings: dict[str, str]) -> None:
    expected = acknowledged(folder)
    stored = read(topic, int((folder / "partitions").read_text()), settings)
    found = {*stored, *(record._replace(offset=-1) for record in stored)}
    lost = [record for record in expected if record not in found]
    doubled = len(stored) - len({record.number for record in stored})
    print(f"{len(expected)} records acknowledged, {len(stored)} read, {len(lost)} lost, {doubled} doubled", *lost[:5])
    if lost or doubled or len(stored) != len(expected):
        sys.exit(1)


def main(command: str, folder: Path) -> None:
    topic, *pairs = (folder / "arguments").read_text().splitlines()
    settings = dict(pair.split("=", 1) for pair in pairs)
    if command == "await":
        await_writes(folder)
    else:
        {"write": write, "verify": verify}[command](folder, topic, settings)


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
