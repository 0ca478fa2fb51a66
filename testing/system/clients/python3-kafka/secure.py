"""Creates a topic, produces and consumes with kafka-python, once for each line of input. SecureClientsIT describes the lines."""
import json
import sys
from types import SimpleNamespace

from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer
from kafka.admin import NewTopic


def round_trip(case):
    topic = case["topic"]
    settings = {
        "bootstrap_servers": case["bootstrap"],
        "api_version_auto_timeout_ms": 60000,
        "security_protocol": case["protocol"],
        "ssl_cafile": case.get("ca"),
        "ssl_certfile": case.get("certificate"),
        "ssl_keyfile": case.get("key"),
        "sasl_mechanism": case.get("mechanism"),
        "sasl_plain_username": case.get("user"),
        "sasl_plain_password": case.get("password"),
        "sasl_oauth_token_provider": SimpleNamespace(token=lambda: case["token"]),
    }
    admin = KafkaAdminClient(**settings)
    admin.create_topics([NewTopic(topic, 1, 1)])
    settings["api_version"] = admin.config["api_version"]  # detecting it again would only take time
    admin.close()
    producer = KafkaProducer(**settings)
    producer.send(topic, topic.encode()).get()
    producer.close()
    consumer = KafkaConsumer(topic, group_id=topic, auto_offset_reset="earliest", fetch_max_wait_ms=10, **settings)
    print(next(consumer).value.decode(), flush=True)
    consumer.commit()
    consumer.close()


for line in sys.stdin:
    round_trip(json.loads(line))
