/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.config.SecuritySettings;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataRecord;
import java.net.InetAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** The security of a node whose metadata and clock a test controls, and its audit lines. */
final class TestSecurity implements AutoCloseable {
    static final Session PEER = Session.anonymous(InetAddress.getLoopbackAddress(), "SASL_PLAINTEXT");
    static final Session BROWSER = Session.anonymous(InetAddress.getLoopbackAddress(), SecuritySettings.HTTP);

    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final Security security;
    volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private final ch.qos.logback.classic.Logger logger =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("sluice.audit");
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();
    private volatile ClusterImage image = ClusterImage.EMPTY;

    TestSecurity(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(
                Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0", "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256"));
        settings.putAll(more);
        security = new Security(BrokerSettings.parse(settings), () -> image, listener -> null, meters, () -> now);
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(ch.qos.logback.classic.Level.INFO);
        logger.setAdditive(false);
    }

    void replay(MetadataRecord record) {
        image = image.with(List.of(record), image.offset() + 1);
    }

    void setPassword(String user, String password) {
        replay(new MetadataRecord.UserSet(
                user, List.of(ScramCredential.ofPassword(ScramMechanism.SHA_256, 4096, Secret.of(password)))));
    }

    SaslExchange exchange(String mechanism) {
        return security.exchange(mechanism, PEER).orElseThrow();
    }

    List<String> audit() {
        synchronized (appender) {
            return appender.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .toList();
        }
    }

    static SaslExchange.Step send(SaslExchange exchange, String message) {
        return result(exchange.next(message.getBytes(UTF_8)));
    }

    static String challenge(SaslExchange exchange, String message) {
        return new String(((SaslExchange.Challenge) send(exchange, message)).bytes(), UTF_8);
    }

    static <T> T result(CompletionStage<T> stage) {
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
