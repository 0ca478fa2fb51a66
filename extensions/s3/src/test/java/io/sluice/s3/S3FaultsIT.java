/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.ObjectStore.Content;
import io.sluice.testing.Patience;
import io.sluice.testing.TestCertificate;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers that only Amazon gives, and servers that misbehave. */
@Tag("slow")
class S3FaultsIT {
    private static final String ACCESS_KEY = "id-of-the-key";
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final int LARGE_BYTES = 32 << 20;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SSLSocketFactory trusted = HttpsURLConnection.getDefaultSSLSocketFactory();
    private final Semaphore testEnded = new Semaphore(0);
    private HttpServer server;
    private ObjectStore store;

    @AfterEach
    void stop() {
        testEnded.release(S3Clients.ATTEMPTS_MAX);
        store.close();
        server.stop(0);
        threads.shutdownNow();
        HttpsURLConnection.setDefaultSSLSocketFactory(trusted);
    }

    @ParameterizedTest
    @CsvSource({
        "412, PreconditionFailed, true",
        "409, ConditionalRequestConflict, true",
        "404, NoSuchKey, true",
        "404, NoSuchBucket, false",
        "409, OperationAborted, false"
    })
    void onlySomeRefusalsOfAReplacementAreConflicts(int status, String code, boolean conflict) throws IOException {
        serve(exchange -> refuse(exchange, status, code, "no"));

        assertThatThrownBy(() -> store.replace("key", ByteBuffer.allocate(1), "\"old\""))
                .isExactlyInstanceOf(conflict ? ObjectStore.ConflictException.class : IOException.class);
    }

    @ParameterizedTest
    @CsvSource({"\"1\", \"1\", 2", "\"1\", 1, 3", "1, \"1\", 3", "1, 1, 2"})
    void theFormOfETagThatWorksIsKept(String sent, String wanted, int writes) throws IOException {
        List<String> conditions = serveETag(sent, wanted);

        store.replace("key", ByteBuffer.allocate(1), store.replace("key", ByteBuffer.allocate(1), sent));

        assertThat(conditions).hasSize(writes).endsWith(wanted, wanted);
    }

    @Test
    void anOldETagIsNotTriedInTheOtherForm() throws IOException {
        serveETag("\"2\"", "1");

        assertThatThrownBy(() -> store.replace("key", ByteBuffer.allocate(1), "\"1\""))
                .isInstanceOf(ObjectStore.ConflictException.class);
    }

    private List<String> serveETag(String sent, String wanted) throws IOException {
        List<String> conditions = new CopyOnWriteArrayList<>();
        serve(exchange -> {
            String condition = exchange.getRequestHeaders().getFirst("If-Match");
            if (condition != null) {
                conditions.add(condition);
            }
            if (condition == null || condition.equals(wanted)) {
                exchange.getResponseHeaders().add("ETag", sent);
                answer(exchange, 200, "");
            } else {
                refuse(exchange, 412, "PreconditionFailed", "no");
            }
        });
        return conditions;
    }

    @Test
    void aPageNotFoundIsNoMissingObject() throws IOException {
        serve(exchange -> answer(exchange, 404, "<html>Not here</html>"));

        assertThatThrownBy(() -> store.get("key", 0))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("sluice.tier.s3.endpoint");
    }

    @Test
    void aRefusalThatRepeatsTheKeyIsOneLineWithoutIt() throws IOException {
        serve(exchange -> refuse(
                exchange,
                400,
                "AuthorizationHeaderMalformed",
                "wrong:\n" + exchange.getRequestHeaders().getFirst("Authorization")));

        assertThatThrownBy(() -> store.get("key", 0))
                .hasMessageContainingAll("Credential=[hidden]/", "sluice.tier.s3.region")
                .hasMessageNotContainingAny(ACCESS_KEY, "\n");
    }

    @Test
    void aBrokenDownloadIsNoCorruptObject() throws IOException {
        serve(exchange -> {
            exchange.getResponseHeaders().add("Content-Range", "bytes 0-9/10");
            exchange.getResponseHeaders().add("ETag", "\"1\"");
            exchange.sendResponseHeaders(206, 10);
            exchange.getResponseBody().write(new byte[5]);
            exchange.getResponseBody().flush();
            throw new IOException("closes the connection");
        });

        assertThatThrownBy(() -> store.get("key", 0))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageFindingMatch("5 bytes early|Premature EOF"); // Newer JDKs notice it first.
        assertThatThrownBy(() -> store.read("key", 0, ByteBuffer.allocate(10))).isExactlyInstanceOf(IOException.class);
    }

    @Test
    void theWholeObjectIsNotTakenForARange() throws IOException {
        serve(exchange -> answer(exchange, 200, "0123456789"));

        assertThatThrownBy(() -> store.read("key", 5, ByteBuffer.allocate(2))).hasMessageContaining("ignores ranges");
    }

    @Test
    void anEmptyPageDoesNotEndAListing() throws IOException {
        serve(
                exchange -> answer(
                        exchange,
                        200,
                        "<ListBucketResult>%s</ListBucketResult>"
                                .formatted(
                                        exchange.getRequestURI().getQuery().contains("continuation-token=next")
                                                ? "<Contents><Key>a/key</Key></Contents>"
                                                : "<IsTruncated>true</IsTruncated><NextContinuationToken>next</NextContinuationToken>")));

        assertThat(store.list("a/", "")).containsExactly("a/key");
    }

    @Test
    void anUploadIsPlainAndStreamed(@TempDir Path folder) throws IOException {
        List<Headers> requests = new CopyOnWriteArrayList<>();
        serve(exchange -> {
            requests.add(exchange.getRequestHeaders());
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        store.put("loads the classes", Content.of(ByteBuffer.allocate(1)));
        var memory = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

        try (LogFile file = largeFile(folder)) {
            long before = memory.getCurrentThreadAllocatedBytes();
            store.put("key", new Content(file, 0, LARGE_BYTES, ByteBuffer.allocate(0)));
            assertThat(memory.getCurrentThreadAllocatedBytes() - before).isLessThan(LARGE_BYTES / 2);
        }

        Headers upload = requests.get(1);
        assertThat(upload.getFirst("Content-Length")).isEqualTo(Integer.toString(LARGE_BYTES));
        assertThat(upload.getFirst("Content-MD5")).isEqualTo("WPBt1YjY/7O+tGraYwlDaw==");
        assertThat(upload.keySet()).noneMatch(name -> name.matches("(?i).*(checksum|encoding|trailer).*"));
    }

    @Test
    void aSilentServerEndsADownload() throws IOException {
        serve(false, SHORT, exchange -> testEnded.acquireUninterruptibly());

        assertThatThrownBy(() -> store.get("key", 0))
                .hasMessageContaining("no progress for 300 ms (sluice.tier.s3.timeout.ms)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aServerThatStopsReadingEndsAnUpload(boolean tls, @TempDir Path folder) throws IOException {
        serve(tls, SHORT, exchange -> testEnded.acquireUninterruptibly());

        try (LogFile file = largeFile(folder)) {
            assertThatThrownBy(() -> store.put("key", new Content(file, 0, LARGE_BYTES, ByteBuffer.allocate(0))))
                    .hasMessageContaining("no progress for 300 ms");

            assertThat(file.channel().isOpen())
                    .as("the segment can still be read")
                    .isTrue();
        }
    }

    @Test
    void closingEndsAnUploadThatIsUnderWay(@TempDir Path folder) throws IOException {
        serve(exchange -> {
            store.close();
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });

        try (LogFile file = largeFile(folder)) {
            assertThatThrownBy(() -> store.put("key", new Content(file, 0, LARGE_BYTES, ByteBuffer.allocate(0))))
                    .isExactlyInstanceOf(IOException.class);
        }
    }

    @Test
    void aServerWithAnUntrustedCertificateIsRefused() throws IOException {
        serve(true, Patience.WITHIN, exchange -> answer(exchange, 200, "<ListBucketResult/>"));
        store.close();
        HttpsURLConnection.setDefaultSSLSocketFactory(trusted);
        connect(true, Patience.WITHIN);

        assertThatThrownBy(() -> store.list("a/", "")).hasMessageContaining("Java trusts the server's certificate");
    }

    @Test
    void anObjectWithoutAVersionIsNotTakenForAMissingOne() throws IOException {
        serve(exchange -> answer(exchange, 200, "content"));

        assertThatThrownBy(() -> store.get("key", 0)).hasMessageContaining("no ETag");
    }

    private static LogFile largeFile(Path folder) throws IOException {
        try (RandomAccessFile zeros = new RandomAccessFile(folder.resolve("log").toFile(), "rw")) {
            zeros.setLength(LARGE_BYTES);
        }
        return new NioLogFiles().open(folder.resolve("log"));
    }

    private void serve(HttpHandler handler) throws IOException {
        serve(false, Patience.WITHIN, handler);
    }

    private void serve(boolean tls, Duration timeout, HttpHandler handler) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        if (tls) {
            TestCertificate own = TestCertificate.authority("CN=authority").localhost();
            HttpsServer https = HttpsServer.create(address, 0);
            https.setHttpsConfigurator(new HttpsConfigurator(own.context(own)));
            HttpsURLConnection.setDefaultSSLSocketFactory(own.context().getSocketFactory());
            server = https;
        } else {
            server = HttpServer.create(address, 0);
        }
        server.setExecutor(threads);
        server.createContext("/", handler);
        server.start();
        connect(tls, timeout);
    }

    private void connect(boolean tls, Duration timeout) {
        String endpoint =
                (tls ? "https" : "http") + "://127.0.0.1:" + server.getAddress().getPort();
        store = new S3Store(new S3Settings(
                "bucket", "", endpoint, "us-east-1", true, ACCESS_KEY, "secret-of-the-key", false, timeout));
    }

    private static void refuse(HttpExchange exchange, int status, String code, String message) throws IOException {
        answer(exchange, status, "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, message));
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(status, text.length());
        exchange.getResponseBody().write(text.getBytes(UTF_8));
        exchange.close();
    }
}
