/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The part of S3 that tiered storage uses, with faults on request. It has one bucket of any name, keeps the objects as files, and checks no signature.
 * It needs only the JDK, because the benchmarks run this file as a program.
 */
public final class FaultyS3 implements AutoCloseable {
    private static final int SLOW_MAX_MS = 3_000;
    private static final int LIST_MAX = 1_000;
    private static final int COPY_BYTES = 256 * 1024;

    /** How it treats requests. */
    public enum Condition {
        HEALTHY,
        /** Nothing takes effect. The answer is 503, or a closed connection. */
        DOWN,
        /** A request takes effect up to three seconds late, even if its sender is gone. */
        SLOW,
        /** Every request takes effect, but half of them get no answer. With all of them, no upload would get as far as its manifest. */
        LOSES_ANSWERS
    }

    private final Path objects;
    private final Path drafts;
    private final int latencyMs;
    private final Consumer<String> accessLog;
    private final Random random;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong disturbed = new AtomicLong();
    private volatile Condition condition = Condition.HEALTHY;
    private long lastWriteUs;

    /**
     * @param latencyMs is added to every request
     * @param accessLog gets the method and the path of every request
     */
    public FaultyS3(InetSocketAddress address, Path folder, int latencyMs, long seed, Consumer<String> accessLog)
            throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true"); // or a small answer waits 40 ms
        this.objects = folder.toAbsolutePath().normalize();
        // Beside the objects, because a listing must not meet a file that is about to vanish.
        this.drafts = Files.createDirectories(objects.resolveSibling(objects.getFileName() + "-drafts"));
        Files.createDirectories(objects);
        this.latencyMs = latencyMs;
        this.random = new Random(seed);
        this.accessLog = accessLog;
        this.server = HttpServer.create(address, 0);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    /** Arguments: a port on 127.0.0.1, the folder, and the latency in milliseconds. Prints "ready" and then the requests. */
    public static void main(String[] arguments) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
        var store =
                new FaultyS3(address, Path.of(arguments[1]), Integer.parseInt(arguments[2]), 0, System.out::println);
        System.out.println("ready at " + store.endpoint());
    }

    private String endpoint() {
        return "http://" + server.getAddress().getHostString() + ":"
                + server.getAddress().getPort();
    }

    /** The settings of a node that uses this store. */
    public Map<String, String> settings() {
        return Map.of(
                "sluice.tier.store", "s3://tier",
                "sluice.tier.s3.endpoint", endpoint(),
                "sluice.tier.s3.region", "us-east-1",
                "sluice.tier.s3.path.style", "true",
                "sluice.tier.s3.access.key", "test",
                "sluice.tier.s3.secret.key", "test-secret");
    }

    public void become(Condition next) {
        condition = next;
    }

    /** How many requests have met a fault so far. */
    public long disturbed() {
        return disturbed.get();
    }

    private void handle(HttpExchange exchange) throws IOException {
        Path draft = drafts.resolve(UUID.randomUUID().toString());
        try (exchange) {
            accessLog.accept(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            if (exchange.getRequestMethod().equals("PUT")) {
                try (OutputStream out = Files.newOutputStream(draft)) {
                    exchange.getRequestBody().transferTo(out);
                }
            }
            Condition now = condition;
            boolean answers = now == Condition.HEALTHY || now == Condition.SLOW || random.nextBoolean();
            if (now == Condition.DOWN || now == Condition.SLOW || !answers) {
                disturbed.incrementAndGet();
            }
            pause(latencyMs + (now == Condition.SLOW ? random.nextInt(SLOW_MAX_MS) : 0));
            Answer answer = now == Condition.DOWN ? error(503, "ServiceUnavailable") : perform(exchange, draft);
            try (FileChannel object = answer.object()) {
                if (answers) {
                    send(exchange, answer, object);
                }
            }
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static void pause(int ms) throws IOException {
        try {
            var unused = new CountDownLatch(1).await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new IOException(closing);
        }
    }

    /** @param object null unless the body is a part of it, from its position on */
    private record Answer(int status, String text, FileChannel object, long bytes) {
        Answer(int status, String text) {
            this(status, text, null, text.getBytes(UTF_8).length);
        }
    }

    private static Answer error(int status, String code) {
        return new Answer(status, "<Error><Code>" + code + "</Code><Message>" + code + "</Message></Error>");
    }

    private synchronized Answer perform(HttpExchange exchange, Path draft) throws IOException {
        String key = exchange.getRequestURI().getPath().replaceFirst("^/[^/]*/?", "");
        Path file = objects.resolve(key).normalize();
        if (!file.startsWith(objects)) {
            return error(400, "InvalidArgument");
        }
        try {
            return switch (exchange.getRequestMethod()) {
                case "GET" -> key.isEmpty() ? list(exchange) : get(exchange, file);
                case "PUT" -> put(exchange, file, draft);
                case "DELETE" -> {
                    Files.deleteIfExists(file);
                    yield new Answer(204, "");
                }
                default -> error(501, "NotImplemented");
            };
        } catch (NoSuchFileException missing) {
            return error(404, "NoSuchKey");
        }
    }

    private Answer put(HttpExchange exchange, Path file, Path draft) throws IOException {
        String expected = exchange.getRequestHeaders().getFirst("If-Match");
        if (expected != null
                ? !expected.equals(version(file))
                : exchange.getRequestHeaders().containsKey("If-None-Match") && Files.exists(file)) {
            return error(412, "PreconditionFailed");
        }
        // The time of a file is its version, so no two writes may have the same.
        lastWriteUs = Math.max(lastWriteUs + 1, System.currentTimeMillis() * 1000);
        Files.setLastModifiedTime(draft, FileTime.from(lastWriteUs, TimeUnit.MICROSECONDS));
        Files.createDirectories(file.getParent());
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        exchange.getResponseHeaders().set("ETag", version(file));
        return new Answer(200, "");
    }

    private static String version(Path file) throws IOException {
        return "\"" + Files.getLastModifiedTime(file).to(TimeUnit.MICROSECONDS) + "\"";
    }

    private static Answer get(HttpExchange exchange, Path file) throws IOException {
        exchange.getResponseHeaders().set("ETag", version(file));
        long size = Files.size(file);
        String range = exchange.getRequestHeaders().getFirst("Range");
        if (range == null) {
            return new Answer(200, "", FileChannel.open(file), size);
        }
        String[] ends = range.substring("bytes=".length()).split("-", -1);
        long first = Long.parseLong(ends[0]);
        long last = ends[1].isEmpty() ? size - 1 : Math.min(size - 1, Long.parseLong(ends[1]));
        if (first >= size) {
            return error(416, "InvalidRange");
        }
        exchange.getResponseHeaders().set("Content-Range", "bytes " + first + "-" + last + "/" + size);
        return new Answer(206, "", FileChannel.open(file).position(first), last - first + 1);
    }

    private Answer list(HttpExchange exchange) throws IOException {
        Map<String, String> query = new HashMap<>();
        for (String pair : exchange.getRequestURI().getRawQuery().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            query.put(parts[0], parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
        }
        String prefix = query.getOrDefault("prefix", "");
        String after = query.getOrDefault("continuation-token", query.getOrDefault("start-after", ""));
        List<String> keys;
        try (Stream<Path> files = Files.find(objects, Integer.MAX_VALUE, (file, kind) -> kind.isRegularFile())) {
            keys = files.map(file -> objects.relativize(file).toString())
                    .filter(key -> !key.startsWith(".") && key.startsWith(prefix) && key.compareTo(after) > 0)
                    .sorted()
                    .limit(LIST_MAX)
                    .toList();
        }
        var xml = new StringBuilder("<ListBucketResult><IsTruncated>" + (keys.size() == LIST_MAX) + "</IsTruncated>");
        if (keys.size() == LIST_MAX) {
            xml.append("<NextContinuationToken>").append(keys.get(LIST_MAX - 1)).append("</NextContinuationToken>");
        }
        keys.forEach(key -> xml.append("<Contents><Key>").append(key).append("</Key></Contents>"));
        return new Answer(200, xml + "</ListBucketResult>");
    }

    private static void send(HttpExchange exchange, Answer answer, FileChannel object) throws IOException {
        exchange.sendResponseHeaders(answer.status(), answer.bytes() == 0 ? -1 : answer.bytes());
        if (object == null && answer.bytes() > 0) {
            exchange.getResponseBody().write(answer.text().getBytes(UTF_8));
        }
        byte[] part = new byte[(int) Math.min(COPY_BYTES, answer.bytes())];
        for (long left = answer.bytes(); object != null && left > 0; ) {
            int read = object.read(ByteBuffer.wrap(part, 0, (int) Math.min(part.length, left)));
            exchange.getResponseBody().write(part, 0, read);
            left -= read;
        }
    }

    /** Nothing is written into its folder afterwards. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("a request to the store does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
