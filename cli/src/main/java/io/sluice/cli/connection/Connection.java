/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import picocli.CommandLine.Option;

/**
 * How a command reaches the broker: the options that all of them share, and the clients made from them.
 * A client would try for a minute to reach a broker that is not there; a person wants to know at once, so the address is tried first.
 */
public final class Connection {
    private static final int CONNECT_TIMEOUT_MS = 3_000;

    @Option(
            names = {"-b", "--bootstrap"},
            paramLabel = "HOST:PORT",
            defaultValue = "${env:SLUICE_BOOTSTRAP:-127.0.0.1:9092}",
            description =
                    "Address of the broker, or several separated by commas (default: $SLUICE_BOOTSTRAP or 127.0.0.1:9092).")
    private String bootstrap;

    @Option(
            names = "--client-config",
            paramLabel = "FILE",
            defaultValue = "${env:SLUICE_CLIENT_CONFIG}",
            description =
                    "A .properties file with more settings for Kafka's clients, such as TLS and the login (default: $SLUICE_CLIENT_CONFIG).")
    private Path clientConfig;

    private Map<String, String> configured;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "How long to wait for the broker (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    /** Another cluster, with the same timeout. */
    public Connection to(String address, Map<String, String> settings) {
        Connection other = new Connection();
        other.bootstrap = address;
        other.configured = settings;
        other.timeoutSeconds = timeoutSeconds;
        return other;
    }

    public int timeoutMs() {
        return Math.multiplyExact(timeoutSeconds, 1000);
    }

    public Duration timeout() {
        requireTimeout();
        return Duration.ofSeconds(timeoutSeconds);
    }

    private void requireTimeout() {
        if (timeoutSeconds < 1) {
            throw CommandFailure.usage("--timeout: must be at least 1");
        }
    }

    public Admin admin() {
        Map<String, Object> settings = settings();
        settings.put("default.api.timeout.ms", timeoutMs());
        settings.put("request.timeout.ms", timeoutMs());
        return Admin.create(settings);
    }

    public KafkaProducer<byte[], byte[]> producer(Map<String, Object> more) {
        Map<String, Object> settings = settings();
        settings.putAll(more);
        settings.put("max.block.ms", (long) timeoutMs());
        settings.put("delivery.timeout.ms", timeoutMs());
        settings.put("request.timeout.ms", timeoutMs() / 2); // so that there is a second try, perhaps at another leader
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    public KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> more) {
        Map<String, Object> settings = settings();
        settings.putAll(more);
        settings.put("default.api.timeout.ms", timeoutMs());
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** The value of a future of the admin client, or what went wrong as itself. */
    public <T> T await(KafkaFuture<T> future) throws Exception {
        try {
            return future.get(timeoutSeconds + 1L, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Exception cause) {
                throw cause;
            }
            throw failed;
        } catch (TimeoutException late) {
            throw CommandFailure.failed("no answer from " + bootstrap + " within " + timeoutSeconds + " s", late);
        }
    }

    /** The settings in the file of {@code --client-config}. It is read once, because it may be a pipe. */
    public Map<String, String> configured() {
        if (configured == null) {
            configured = clientConfig == null || clientConfig.toString().isEmpty()
                    ? Map.of()
                    : PropertiesFile.read("--client-config", clientConfig);
        }
        return configured;
    }

    public Map<String, Object> settings() {
        requireTimeout();
        Map<String, Object> settings = new HashMap<>(configured());
        reach();
        settings.put("bootstrap.servers", bootstrap);
        settings.putIfAbsent("client.id", "sluice-command-line");
        settings.put("enable.metrics.push", false);
        return settings;
    }

    /** Succeeds if one of the addresses accepts a connection. */
    private void reach() {
        String failure = "";
        for (String address : List.of(bootstrap.split(","))) {
            InetSocketAddress target = address(address.strip());
            if (target.isUnresolved()) {
                failure = "no such host";
                continue;
            }
            try (Socket socket = new Socket()) {
                socket.connect(target, Math.min(CONNECT_TIMEOUT_MS, timeoutMs()));
                return;
            } catch (IOException e) {
                failure = reason(e);
            }
        }
        throw CommandFailure.failed("cannot reach " + bootstrap + " (" + failure
                + "): is the broker running there? --bootstrap names another");
    }

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        try {
            if (colon > 0) {
                return new InetSocketAddress(
                        text.substring(0, colon).replaceAll("^\\[|]$", ""),
                        Integer.parseInt(text.substring(colon + 1)));
            }
        } catch (IllegalArgumentException e) {
            // falls through to the one message
        }
        throw CommandFailure.usage("--bootstrap: \"" + text + "\" is not HOST:PORT");
    }

    public static String reason(IOException e) {
        if (e instanceof java.nio.file.NoSuchFileException) {
            return "no such file";
        }
        if (e instanceof java.nio.file.AccessDeniedException) {
            return "permission denied";
        }
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }
}
