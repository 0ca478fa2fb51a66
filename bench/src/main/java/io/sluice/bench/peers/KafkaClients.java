/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.netty.buffer.ByteBufUtil;
import io.sluice.bench.security.WireClient;
import io.sluice.bench.security.WireClient.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Produce with {@code acks=all}, and a Fetch that waits. */
final class KafkaClients implements OneRecord.Clients {
    private static final int WAIT_MS = 5_000;

    private final Topic topic;
    private final Connection producer;
    private final Connection consumer;
    private final Request produce;
    private final Request fetch;
    private final byte[] produceFrame;
    private final byte[] fetchFrame;
    private long offset;

    KafkaClients(int port, Topic topic) throws IOException {
        this.topic = topic;
        producer = new Connection(port);
        consumer = new Connection(port);
        TopicPartition partition = topic.partitions().get(0);
        MemoryRecords batch = WireClient.batch(1, OneRecord.VALUE.getBytes(StandardCharsets.US_ASCII));
        produce = WireClient.produce(partition, batch);
        fetch = WireClient.fetch(partition, 0, batch.sizeInBytes(), WAIT_MS);
        produceFrame = ByteBufUtil.getBytes(produce.frame());
        fetchFrame = ByteBufUtil.getBytes(fetch.frame());
    }

    /** The request ends with the offset and the size. */
    @Override
    public void askForNext() throws IOException {
        ByteBuffer.wrap(fetchFrame).putLong(fetchFrame.length - Long.BYTES - Integer.BYTES, offset++);
        consumer.write(fetchFrame);
    }

    @Override
    public void send() throws IOException {
        producer.write(produceFrame);
    }

    @Override
    public void receive() throws IOException {
        check(fetch, consumer.frame());
    }

    @Override
    public void awaitAcknowledgement() throws IOException {
        check(produce, producer.frame());
    }

    private static void check(Request request, ByteBuffer response) throws IOException {
        short error = response.getShort(request.errorAt() - Integer.BYTES);
        if (error != 0 || response.remaining() < request.responseBytesMin()) {
            throw new IOException("error " + error + " in a response of " + response.remaining() + " bytes");
        }
    }

    @Override
    public void close() throws IOException {
        producer.close();
        consumer.close();
        topic.close();
    }
}
