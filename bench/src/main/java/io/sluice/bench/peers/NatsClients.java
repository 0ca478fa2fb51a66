/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A stream of JetStream in files, and a push consumer without acknowledgements, which is its fastest kind. */
final class NatsClients implements OneRecord.Clients {
    private final String stream = "load" + System.nanoTime();
    private final Connection producer;
    private final Connection consumer;
    private final byte[] publish = publish(stream, OneRecord.VALUE);

    NatsClients(int port) throws IOException {
        producer = subscribed(port, "answers");
        consumer = subscribed(port, "records");
        producer.write(
                publish("$JS.API.STREAM.CREATE." + stream, "{\"name\":\"%s\",\"storage\":\"file\"}".formatted(stream)));
        producer.lineWith("stream_create_response");
        producer.write(publish(
                "$JS.API.CONSUMER.CREATE." + stream,
                "{\"stream_name\":\"%s\",\"config\":{\"deliver_subject\":\"records\",\"ack_policy\":\"none\"}}"
                        .formatted(stream)));
        producer.lineWith("consumer_create_response");
    }

    private static Connection subscribed(int port, String subject) throws IOException {
        var connection = new Connection(port);
        connection.write("CONNECT {\"verbose\":false}\r\nSUB " + subject + " 1\r\nPING\r\n");
        connection.lineWith("PONG");
        return connection;
    }

    private static byte[] publish(String subject, String payload) {
        return ("PUB " + subject + " answers " + payload.length() + "\r\n" + payload + "\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void askForNext() {
        // The server pushes.
    }

    @Override
    public void send() throws IOException {
        producer.write(publish);
    }

    @Override
    public void receive() throws IOException {
        consumer.lineWith(OneRecord.VALUE);
    }

    @Override
    public void awaitAcknowledgement() throws IOException {
        producer.lineWith("\"seq\"");
    }

    @Override
    public void close() throws IOException {
        producer.close();
        consumer.close();
    }
}
