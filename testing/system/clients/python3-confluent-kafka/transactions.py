"""Transactions with confluent-kafka (librdkafka), one step for each line of input. TransactionalClient.java describes the steps."""
import sys

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition


class Steps:
    def __init__(self, bootstrap):
        self.bootstrap = bootstrap
        self.producers = {}
        self.consumer = None

    def init(self, name, transactional_id):
        self.producers[name] = Producer({"bootstrap.servers": self.bootstrap, "transactional.id": transactional_id})
        self.producers[name].init_transactions()

    def begin(self, name):
        self.producers[name].begin_transaction()

    def send(self, name, topic, partition, value):
        producer = self.producers[name]
        results = []
        producer.produce(topic, value, partition=int(partition), on_delivery=lambda error, _: results.append(error))
        # Otherwise librdkafka looks for new topics only once a second.
        producer.list_topics(topic)
        producer.flush()
        if results != [None]:
            raise KafkaException(*results)

    def offset(self, name, topic, offset):
        self.producers[name].send_offsets_to_transaction([TopicPartition(topic, 0, int(offset))], self.consumer.consumer_group_metadata())

    def commit(self, name):
        self.producers[name].commit_transaction()

    def abort(self, name):
        self.producers[name].abort_transaction()

    def read(self, topic, group, count):
        if self.consumer is not None:
            self.consumer.close()
        self.consumer = Consumer({
            "bootstrap.servers": self.bootstrap, "group.id": group, "auto.offset.reset": "earliest",
            "enable.auto.commit": False, "isolation.level": "read_committed", "fetch.wait.max.ms": 100})
        self.consumer.subscribe([topic])
        messages = self.consumer.consume(int(count))
        for message in messages:
            if message.error():
                raise KafkaException(message.error())
        return " ".join(message.value().decode() for message in messages)


steps = Steps(sys.argv[1])
for line in sys.stdin:
    step, *arguments = line.split()
    try:
        print("ok", getattr(steps, step)(*arguments) or "", flush=True)
    except KafkaException as error:
        print("error", error, flush=True)
