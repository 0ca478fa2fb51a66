/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** A quorum queue of RabbitMQ, with confirms. Each worker has its own connection. */
final class QuorumQueue implements Jobs.Queue {
    private final String name = "load-" + System.nanoTime();
    private final Channel producer;

    QuorumQueue(Server server, Consumer<byte[]> work) throws IOException, TimeoutException {
        var factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(server.port());
        producer = factory.newConnection().createChannel();
        producer.confirmSelect();
        producer.queueDeclare(name, true, false, false, Map.of("x-queue-type", "quorum"));
        for (int i = 0; i < Jobs.WORKERS; i++) {
            Channel worker = factory.newConnection().createChannel();
            worker.basicQos(Jobs.PREFETCH);
            worker.basicConsume(
                    name,
                    false,
                    (tag, job) -> {
                        work.accept(job.getBody());
                        worker.basicAck(job.getEnvelope().getDeliveryTag(), false);
                    },
                    tag -> {});
        }
    }

    @Override
    public void send(byte[] job) throws IOException {
        producer.basicPublish("", name, MessageProperties.MINIMAL_PERSISTENT_BASIC, job);
    }
}
