/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import fleet.Outputs;
import io.sluice.bench.measure.Options;
import io.sluice.bench.mqtt.Packets;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Copies the positions from Mosquitto to Kafka, and acknowledges each after Kafka has. It does as little as a bridge
 * can, so that the comparison does not rest on a slow library. Any failure ends it.
 */
public final class Bridge {
    private Bridge() {}

    private record Pending(int packetId, Future<?> stored) {}

    public static void main(String[] args) throws IOException {
        Options options = new Options(args);
        // Mosquitto's max_inflight_messages limits this queue.
        BlockingQueue<Pending> pending = new LinkedBlockingQueue<>();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), options.number("mqtt", 1883));
                KafkaProducer<String, byte[]> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", options.text("bootstrap"), "linger.ms", options.text("linger")),
                        new StringSerializer(),
                        new ByteArraySerializer())) {
            socket.setTcpNoDelay(true);
            OutputStream out = socket.getOutputStream();
            Subscription subscription = new Subscription(
                    1,
                    () -> System.out.println("subscribed"),
                    (truck, packetId, payload) -> pending.add(new Pending(
                            packetId, producer.send(new ProducerRecord<>(Outputs.POSITIONS, truck, payload)))));
            out.write(subscription.request("bridge"));
            Thread acknowledger = new Thread(() -> acknowledge(pending, new BufferedOutputStream(out)));
            acknowledger.setDaemon(true);
            acknowledger.start();

            InputStream in = socket.getInputStream();
            byte[] bytes = new byte[64 * 1024];
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                subscription.received(bytes, 0, count);
            }
            throw new IOException("Mosquitto has closed the connection");
        }
    }

    /** MQTT wants acknowledgements in order. Those that are ready together take one write. */
    @SuppressWarnings("ByteBufferBackingArray")
    private static void acknowledge(BlockingQueue<Pending> pending, OutputStream out) {
        try {
            while (true) {
                Pending message = pending.take();
                message.stored().get();
                out.write(Packets.acknowledgement(Packets.PUBACK, message.packetId())
                        .array());
                Pending next = pending.peek();
                if (next == null || !next.stored().isDone()) {
                    out.flush();
                }
            }
        } catch (IOException | InterruptedException | ExecutionException e) {
            System.err.println("the bridge ends: " + e);
            System.exit(1);
        }
    }
}
