/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.identity.Session;
import io.sluice.security.image.SecuredCluster;
import io.sluice.security.image.SecurityImage;
import io.sluice.security.login.SaslExchange;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.ScramMechanism;
import io.sluice.security.user.Users;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.value.Secret;
import java.net.InetAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The security of a node whose metadata and clock a test controls, and its audit lines. */
public final class TestSecurity implements SecuredCluster, AutoCloseable {
    public static final Session PEER = Session.anonymous(InetAddress.getLoopbackAddress(), "SASL_PLAINTEXT");
    public static final Session BROWSER = Session.anonymous(InetAddress.getLoopbackAddress(), SecuritySettings.HTTP);

    public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    public final Security security;
    public volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private final ch.qos.logback.classic.Logger logger =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("sluice.audit");
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();
    private final Set<String> internalTopics = ConcurrentHashMap.newKeySet();
    private volatile SecurityImage image = SecurityImage.EMPTY;

    public TestSecurity(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(
                Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0", "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256"));
        settings.putAll(more);
        security = new Security(BrokerSettings.parse(settings), () -> this, listener -> null, meters, () -> now);
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(ch.qos.logback.classic.Level.INFO);
        logger.setAdditive(false);
    }

    @Override
    public long offset() {
        return 0;
    }

    @Override
    public SecurityImage security() {
        return image;
    }

    @Override
    public boolean isInternal(String topic) {
        return internalTopics.contains(topic);
    }

    public void createTopic(String name, boolean internal) {
        if (internal) {
            internalTopics.add(name);
        }
    }

    public void setSecret(ClusterSecret secret) {
        change(image.acls(), image.users(), Optional.of(secret));
    }

    public void add(Acl acl) {
        change(
                AclIndex.of(Stream.concat(image.acls().all().stream(), Stream.of(acl))
                        .distinct()
                        .toList()),
                image.users(),
                image.secret());
    }

    public void setPassword(String user, String password) {
        setUser(user, List.of(ScramCredential.ofPassword(ScramMechanism.SHA_256, 4096, Secret.of(password))));
    }

    /** No credential deletes the user. */
    public void setUser(String user, List<ScramCredential> credentials) {
        change(image.acls(), image.users().with(Map.of(user, credentials)), image.secret());
    }

    private void change(AclIndex acls, Users users, Optional<ClusterSecret> secret) {
        image = new SecurityImage(acls, users, image.quotas(), secret, image.logouts(), image.revocations());
    }

    public SaslExchange exchange(String mechanism) {
        return security.exchange(mechanism, PEER).orElseThrow();
    }

    public List<String> audit() {
        synchronized (appender) {
            return appender.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .toList();
        }
    }

    public static SaslExchange.Step send(SaslExchange exchange, String message) {
        return result(exchange.next(message.getBytes(UTF_8)));
    }

    public static String challenge(SaslExchange exchange, String message) {
        return new String(((SaslExchange.Challenge) send(exchange, message)).bytes(), UTF_8);
    }

    public static <T> T result(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(90, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        security.close();
        logger.detachAppender(appender);
        logger.setLevel(null);
        logger.setAdditive(true);
    }
}
