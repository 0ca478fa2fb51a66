/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Set;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeliveryTest {
    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
    private final Delivery delivery = new Delivery("orders", producer, Duration.ofSeconds(30));

    @BeforeEach
    void writeOneLineAndLeaveTwoInFlight() throws InterruptedException {
        for (int line = 1; line <= 3; line++) {
            send(line);
        }
    }

    @Test
    void aLostLastLineFailsTheCommand() {
        producer.completeNext();
        producer.errorNext(new NotEnoughReplicasException("too few replicas"));

        assertThatThrownBy(delivery::finish).hasMessage("line 3 was not written to orders: too few replicas");
    }

    @Test
    void nothingIsSentAfterTheRightToWriteIsRevoked() {
        producer.errorNext(new TopicAuthorizationException(Set.of("orders")));

        assertThatThrownBy(() -> send(4))
                .hasMessageStartingWith("line 2 was not written")
                .hasMessageContaining("needs WRITE on topic orders")
                .hasMessageEndingWith("nothing after line 3 was sent");
        assertThat(producer.history()).hasSize(3);
    }

    private void send(int line) throws InterruptedException {
        delivery.send(line, new ProducerRecord<>("orders", new byte[1]));
    }
}
