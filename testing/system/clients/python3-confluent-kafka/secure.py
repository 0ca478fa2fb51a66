"""Creates a topic, produces and consumes with librdkafka, once for each line of input. SecureClientsIT describes the lines.

With an argument, it only produces that many records, 20 each second.
"""
import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.admin import AdminClient, NewTopic

SETTINGS = {
    "bootstrap": "bootstrap.servers",
    "protocol": "security.protocol",
    "ca": "ssl.ca.location",
    "certificate": "ssl.certificate.location",
    "key": "ssl.key.location",
    "mechanism": "sasl.mechanism",
    "user": "sasl.username",
    "password": "sasl.password",
}


def connect(kind, case, more):
    settings = {setting: case[field] for field, setting in SETTINGS.items() if field in case}
    if "token" in case:
        settings["oauth_cb"] = lambda _: (case["token"], time.time() + 3600)
    client = kind({**settings, **more})
    client.poll(0)  # calls oauth_cb
    return client


def produce(case, values):
    producer = connect(Producer, case, {"enable.idempotence": True})
    for value in values:
        producer.produce(case["topic"], str(value))
        time.sleep(0.05)
    producer.flush()


def round_trip(case):
    topic = case["topic"]
    admin = connect(AdminClient, case, {})
    admin.create_topics([NewTopic(topic, 1, 1)], operation_timeout=30)[topic].result()
    produce(case, [topic])
    consumer = connect(Consumer, case, {"group.id": topic, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    record = None
    while record is None:
        record = consumer.poll(1)
    if record.error():
        raise KafkaException(record.error())
    consumer.commit(record, asynchronous=False)
    consumer.close()
    return record.value().decode()


cases = [json.loads(line) for line in sys.stdin]
if len(sys.argv) > 1:
    produce(cases[0], range(int(sys.argv[1])))
else:
    with ThreadPoolExecutor(len(cases)) as threads:
        print("\n".join(threads.map(round_trip, cases)))
