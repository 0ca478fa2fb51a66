/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt;

import io.sluice.node.metrics.Meters;
import io.sluice.security.audit.RefusalLog;
import io.sluice.security.identity.UserText;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;

/** What the connections and sessions of one node count. Thread-safe. */
public final class MqttMetrics {
    /** A limit that refuses a client's request. Its label is the name in lower case. */
    public enum Limit {
        CONNECTIONS,
        SESSIONS,
        CLIENT_ID,
        RECEIVE,
        SUBSCRIPTIONS,
        TOPIC_ALIASES,
        SESSION_EXPIRY,
        KEEP_ALIVE,
        SESSION_BYTES,
        OUTPUT_MEMORY
    }

    /** Why a matching message was not delivered. */
    public enum Skip {
        EXPIRED("it has expired"),
        TOO_LARGE("the client's maximum packet size is smaller"),
        DENIED("the user may not read it");

        private final String text;

        Skip(String text) {
            this.text = text;
        }
    }

    public final AtomicInteger connections = new AtomicInteger();
    public final AtomicLong outputBytes = new AtomicLong();
    public final AtomicLong heldBytes = new AtomicLong();
    public final AtomicLong filterBytes = new AtomicLong();
    public final RefusalLog log = new RefusalLog();
    public final LongAdder sessions = new LongAdder();
    public final LongAdder refused = new LongAdder();
    public final LongAdder delivered = new LongAdder();
    public final LongAdder gaps = new LongAdder();
    public final LongAdder wills = new LongAdder();
    public final LongAdder refusedWills = new LongAdder();
    public final LongAdder disconnects = new LongAdder();

    private final Map<Limit, LongAdder> limits = adders(Limit.class);
    private final Map<Skip, LongAdder> skips = adders(Skip.class);

    private final ObjLongConsumer<PartitionId> deleted;

    /** @param deleted hears how many records were deleted before a session got them */
    public MqttMetrics(ObjLongConsumer<PartitionId> deleted) {
        this.deleted = deleted;
    }

    private static <E extends Enum<E>> Map<E, LongAdder> adders(Class<E> type) {
        Map<E, LongAdder> adders = new EnumMap<>(type);
        EnumSet.allOf(type).forEach(each -> adders.put(each, new LongAdder()));
        return adders;
    }

    public void reached(Limit limit) {
        limits.get(limit).increment();
    }

    public void skipped(Skip reason, String topic) {
        skips.get(reason).increment();
        log.warn(
                reason,
                () -> "Skipping a message of " + UserText.quoted(topic) + " for an MQTT client: " + reason.text);
    }

    /** @param deletedRecords 0 if the records still exist, or their topic is gone */
    public void missed(String clientId, PartitionId partition, long fromOffset, long deletedRecords) {
        gaps.increment();
        if (deletedRecords > 0) {
            deleted.accept(partition, deletedRecords);
        }
        String cause = deletedRecords > 0 ? "were deleted" : "are no longer routed";
        log.warn(
                cause,
                () -> "The MQTT client " + UserText.quoted(clientId) + " has missed messages whose records " + cause
                        + " topicId=" + partition.topicId() + " partition=" + partition.partition() + " offset="
                        + fromOffset);
    }

    public void register(Meters meters) {
        meters.gauge("mqtt.connections", "MQTT connections on this node", connections::get);
        meters.gauge("mqtt.output.bytes", "Bytes that wait for full MQTT sockets", outputBytes::get);
        meters.gauge(
                "mqtt.held.bytes", "Messages that wait for the window or the socket of their client", heldBytes::get);
        meters.gauge("mqtt.filters.bytes", "Memory of the filters of large MQTT sessions", filterBytes::get);
        meters.gauge("mqtt.sessions", "MQTT sessions that this node coordinates", sessions::sum);
        meters.counter("mqtt.messages.refused", "Messages of MQTT clients that were refused or timed out", refused);
        meters.counter("mqtt.messages.delivered", "Messages that were sent to MQTT clients", delivered);
        meters.counter("mqtt.session.gaps", "Ranges of records that were deleted before a session got them", gaps);
        meters.counter("mqtt.wills", "Wills that were due", wills, "result", "stored");
        meters.counter("mqtt.wills", "Wills that were due", refusedWills, "result", "refused");
        meters.counter("mqtt.disconnects", "MQTT connections that this node refused or ended", disconnects);
        limits.forEach((limit, count) -> meters.counter(
                "mqtt.limit.reached", "How often a limit of MQTT applied", count, "limit", label(limit)));
        skips.forEach((reason, count) -> meters.counter(
                "mqtt.messages.skipped", "Matching messages that were not delivered", count, "reason", label(reason)));
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
