/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.Users;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.TokenSettings;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;

/** The password and token checks of each listener, and their threads. Both are created on first use. Thread-safe. */
public final class CredentialChecks implements AutoCloseable {
    private static final int CACHED_PASSWORDS = 10_000;

    private final BrokerSettings broker;
    private final SecuritySettings settings;
    private final Supplier<Users> users;
    private final Supplier<ClusterSecret> secret;
    private final MeterRegistry meters;
    private final InstantSource clock;
    private final ExecutorService loginThreads = Executors.newFixedThreadPool(
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2), daemons("sluice-login"));
    private final ScheduledExecutorService jwksThread =
            new ScheduledThreadPoolExecutor(1, daemons("sluice-jwks"), new ThreadPoolExecutor.DiscardPolicy());
    private final LoginQueue queue;
    private final Map<String, Passwords> passwords = new ConcurrentHashMap<>();
    private final Map<String, Optional<TokenValidator>> tokens = new ConcurrentHashMap<>();
    private final Map<TokenSettings, TokenValidator> validators = new ConcurrentHashMap<>();

    public CredentialChecks(
            BrokerSettings broker,
            Supplier<Users> users,
            Supplier<ClusterSecret> secret,
            MeterRegistry meters,
            InstantSource clock) {
        this.broker = broker;
        this.settings = broker.security();
        this.users = users;
        this.secret = secret;
        this.meters = meters;
        this.clock = clock;
        this.queue = new LoginQueue(loginThreads, broker.intValue("sluice.authentication.waiting.max"), meters);
    }

    public Passwords passwords(String listener) {
        return passwords.computeIfAbsent(
                listener, name -> new Passwords(settings.passwords(name), users, secret, queue, cachedPasswords(name)));
    }

    /** Each device of a fleet has its own password, and after an outage all of them return at once. */
    private int cachedPasswords(String listener) {
        boolean mqtt = listener.equals(SecuritySettings.MQTT) || listener.equals(SecuritySettings.MQTTS);
        return Math.max(CACHED_PASSWORDS, mqtt ? broker.intValue("sluice.mqtt.connections.max") : 0);
    }

    /** Empty if the listener has no JWKS. Listeners with equal settings share their keys. */
    public Optional<TokenValidator> tokens(String listener) {
        return tokens.computeIfAbsent(
                listener,
                name -> settings.tokens(name).map(found -> validators.computeIfAbsent(found, this::startValidator)));
    }

    /** Moves the steps of an exchange to the login threads. Each step must be complete when it returns. */
    public SaslExchange queued(SaslExchange exchange, InetAddress address) {
        return token -> queue.submit(
                address,
                () -> exchange.next(token).toCompletableFuture().join(),
                reason -> new SaslExchange.Failed(reason, true));
    }

    private TokenValidator startValidator(TokenSettings token) {
        Jwks jwks = new Jwks(token, jwksThread, clock, meters);
        jwks.start();
        return new TokenValidator(token, jwks, queue, clock);
    }

    private static ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public void close() {
        loginThreads.shutdownNow();
        jwksThread.shutdownNow();
    }
}
