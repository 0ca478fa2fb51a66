/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** XADD, and an XREAD that blocks. */
final class RedisClients implements OneRecord.Clients {
    private final String stream = "load" + System.nanoTime();
    private final Connection producer;
    private final Connection consumer;
    private final byte[] add = command("XADD", stream, "*", "v", OneRecord.VALUE);
    private String lastId = "0-0";

    RedisClients(int port) throws IOException {
        producer = new Connection(port);
        consumer = new Connection(port);
    }

    private static byte[] command(String... words) {
        var text = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void askForNext() throws IOException {
        consumer.write(command("XREAD", "BLOCK", "5000", "STREAMS", stream, lastId));
    }

    @Override
    public void send() throws IOException {
        producer.write(add);
    }

    @Override
    public void receive() throws IOException {
        consumer.lineWith(OneRecord.VALUE);
    }

    @Override
    public void awaitAcknowledgement() throws IOException {
        lastId = producer.lineWith("-");
    }

    @Override
    public void close() throws IOException {
        producer.close();
        consumer.close();
    }
}
