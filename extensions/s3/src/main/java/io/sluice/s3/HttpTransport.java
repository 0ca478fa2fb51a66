/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.s3;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * The JDK's HTTP client, on which a request fails when it has made no progress for some time. A limit for the whole request would never let a segment
 * through a slow link.
 *
 * <p>Sockets have no timeout for writing, so a watchdog closes the connection of a stalled upload. The SDK's own timeouts are not used: they interrupt the
 * thread, and that closes the channel of the segment which it reads.
 */
final class HttpTransport implements SdkHttpClient {
    private static final int CHECKS_PER_TIMEOUT = 4;

    private final Duration timeout;
    private final SdkHttpClient jdk = UrlConnectionHttpClient.create(this::connection);

    /** One instance, because connections are kept alive for each factory. */
    private final SSLSocketFactory tls = new AbortableTls(HttpsURLConnection.getDefaultSSLSocketFactory());

    private final ScheduledThreadPoolExecutor watchdog = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "sluice-s3-watchdog");
        thread.setDaemon(true);
        return thread;
    });

    HttpTransport(Duration timeout) {
        this.timeout = timeout;
        watchdog.setRemoveOnCancelPolicy(true);
    }

    private HttpURLConnection connection(URI uri) {
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            int timeoutMs = Math.toIntExact(timeout.toMillis());
            connection.setConnectTimeout(timeoutMs);
            connection.setReadTimeout(timeoutMs);
            if (connection instanceof HttpsURLConnection https) {
                https.setSSLSocketFactory(tls);
            }
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return request.contentStreamProvider().isPresent() ? new WatchedUpload(request) : jdk.prepareRequest(request);
    }

    @Override
    public void close() {
        watchdog.shutdownNow();
    }

    private final class WatchedUpload implements ExecutableHttpRequest {
        private final ExecutableHttpRequest upload;
        private volatile long progressNanos = System.nanoTime();
        private volatile boolean stalled;

        WatchedUpload(HttpExecuteRequest request) {
            ContentStreamProvider content = request.contentStreamProvider().orElseThrow();
            upload = jdk.prepareRequest(HttpExecuteRequest.builder()
                    .request(request.httpRequest())
                    .contentStreamProvider(() -> watched(content.newStream()))
                    .build());
        }

        /** The next bytes are read when the socket has taken those before. */
        private InputStream watched(InputStream content) {
            return new FilterInputStream(content) {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    if (watchdog.isShutdown()) {
                        throw new IOException("the store is closed");
                    }
                    progressNanos = System.nanoTime();
                    return in.read(into, offset, length);
                }
            };
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            long periodNanos = timeout.toNanos() / CHECKS_PER_TIMEOUT;
            ScheduledFuture<?> checks =
                    watchdog.scheduleWithFixedDelay(this::check, periodNanos, periodNanos, TimeUnit.NANOSECONDS);
            try {
                return upload.call();
            } catch (IOException | RuntimeException failure) {
                if (stalled) {
                    throw new SocketTimeoutException("Write timed out");
                }
                throw failure;
            } finally {
                checks.cancel(false);
            }
        }

        private void check() {
            if (System.nanoTime() - progressNanos > timeout.toNanos()) {
                stalled = true;
                abort();
            }
        }

        @Override
        public void abort() {
            upload.abort();
        }
    }
}
