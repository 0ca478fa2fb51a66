/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.settings.SavedText;
import io.sluice.settings.TokenSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URLConnection;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.lang.JoseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of a token issuer (RFC 7517). They are loaded in the background, and the last ones stay in use while the
 * issuer is unreachable. Thread-safe.
 */
final class Jwks {
    static final int BYTES_MAX = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Jwks.class);
    private static final int TIMEOUT_MS = 10_000;

    private final TokenSettings settings;
    private final ScheduledExecutorService thread;
    private final InstantSource clock;
    private final Counter failures;

    private volatile List<JsonWebKey> keys;
    private CompletableFuture<Void> loading = CompletableFuture.completedFuture(null);
    private long nextReloadMs = Long.MIN_VALUE;

    /** The pause after the last load if it failed, otherwise 0. Only the loading thread uses it. */
    private long backoffMs;

    /** @param thread a single thread, which may block */
    Jwks(TokenSettings settings, ScheduledExecutorService thread, InstantSource clock, MeterRegistry meters) {
        this.settings = settings;
        this.thread = thread;
        this.clock = clock;
        this.failures = meters.counter("sluice.authentication.jwks.failed");
    }

    /** Loads the keys now and then at intervals. */
    synchronized void start() {
        loading = inBackground(this::refresh);
    }

    /** Empty until they have been loaded once. */
    Optional<List<JsonWebKey>> keys() {
        return Optional.ofNullable(keys);
    }

    /**
     * Reloads the keys. The stage never fails. It is false if the keys may be older than this call, because a load was
     * running or the last reload is too recent for another.
     */
    synchronized CompletionStage<Boolean> reload() {
        if (!loading.isDone() || clock.millis() < nextReloadMs) {
            return loading.thenApply(_ -> false);
        }
        nextReloadMs = clock.millis() + settings.backoffMaxMs();
        loading = inBackground(this::load);
        return loading.thenApply(_ -> true);
    }

    /** Logins wait for the result, so it completes in time even if the issuer sends its response very slowly. */
    private CompletableFuture<Void> inBackground(Runnable load) {
        return CompletableFuture.runAsync(load, thread).completeOnTimeout(null, 3L * TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private void refresh() {
        load();
        var unused =
                thread.schedule(this::refresh, backoffMs > 0 ? backoffMs : settings.refreshMs(), TimeUnit.MILLISECONDS);
    }

    private void load() {
        try {
            keys = new JsonWebKeySet(download())
                    .getJsonWebKeys().stream()
                            .filter(PublicJsonWebKey.class::isInstance)
                            .toList();
            backoffMs = 0;
        } catch (IOException unreachable) {
            failed(unreachable.toString());
        } catch (JoseException | RuntimeException malformed) {
            failed("the content is not a JSON Web Key Set");
        }
    }

    private void failed(String reason) {
        if (backoffMs == 0) {
            LOG.warn("could not load the keys for tokens from {}, retrying: {}", settings.jwks(), reason);
        }
        backoffMs = Math.min(settings.backoffMaxMs(), Math.max(settings.backoffMs(), 2 * backoffMs));
        failures.increment();
    }

    private String download() throws IOException {
        URLConnection connection = settings.jwks().toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        if (connection instanceof HttpURLConnection http) {
            http.setInstanceFollowRedirects(false);
            http.setRequestProperty("Accept", "application/json, application/jwk-set+json");
            int status = http.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                http.disconnect();
                throw new IOException(
                        "HTTP status " + status + (status / 100 == 3 ? "; redirects are not followed" : ""));
            }
        }
        try (InputStream in = connection.getInputStream()) {
            byte[] content = in.readNBytes(BYTES_MAX + 1);
            if (content.length > BYTES_MAX) {
                throw new IOException("the content is larger than " + BYTES_MAX + " bytes");
            }
            return SavedText.of(content).text();
        } catch (IllegalArgumentException notText) {
            throw new IOException(notText.getMessage(), notText);
        }
    }
}
