/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.mqtt.conformance.MqttSecurityIT.as;
import static io.sluice.testing.mqtt.Publish.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.Patience;
import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The quotas of Kafka's clients, at the broker of {@link MqttSecurityIT}. Its window is one to two seconds long. */
abstract class QuotaCases {

    private final MqttSecurityIT node;
    private final Map<Map<String, String>, String> quotas = new HashMap<>();

    QuotaCases(MqttSecurityIT node) {
        this.node = node;
    }

    @AfterEach
    void removeQuotas() {
        quotas.forEach((entity, key) -> alterQuota(entity, key, null));
    }

    @Test
    void aClientOverItsQuotaIsPausedAndLosesNothing() {
        // Given a quota that allows 10 kB in its window of one second
        setQuota(Map.of("user", "talker"), "producer_byte_rate", 10_000);
        RawMqtt office = node.connect("office").subscribe("trucks/talker/#", 1);
        RawMqtt talker = node.connect("talker");
        long start = System.nanoTime();

        // When it owes two seconds
        talker.publish(message("trucks/talker/log", new byte[30_000]).qos(1)).publish("trucks/talker/log", "end", 1);

        // Then
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(1));
        assertThat(throttled("producer_byte_rate")).isPositive();
        assertThat(office.receiveUntil("end")).hasSize(1);
    }

    @Test
    void aTopicCountsForTheQuotaAlsoIfAnAliasStandsForIt() {
        // Given a quota that allows the topic once, but not five times
        setQuota(Map.of("client-id", "alias"), "producer_byte_rate", 10_000);
        RawMqtt ann = node.connect(as("ann", "alias"))
                .publish(message("trucks/ann/" + "x".repeat(5_000), "").qos(1).with(Property.TOPIC_ALIAS, 1));
        double before = throttled("producer_byte_rate");
        Bytes packets = new Bytes();
        IntStream.range(0, 5)
                .forEach(i -> packets.raw(
                        message("", "").with(Property.TOPIC_ALIAS, 1).encode(Version.V5, 0)));

        // When
        ann.send(packets.toArray()).ping();

        // Then
        assertThat(throttled("producer_byte_rate")).isGreaterThan(before);
    }

    @Test
    void aSubscriberOverItsQuotaIsPausedAndLosesNothing() {
        // Given
        setQuota(Map.of("user", "listener"), "consumer_byte_rate", 10_000);
        RawMqtt listener = node.connect("listener").subscribe("trucks/listener/#", 1);
        RawMqtt office = node.connect("office");
        long start = System.nanoTime();

        // When it owes two seconds
        office.publish(message("trucks/listener/map", new byte[30_000]).qos(1))
                .publish("trucks/listener/map", "end", 1);

        // Then
        assertThat(listener.receiveUntil("end")).hasSize(1);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(900));
        assertThat(throttled("consumer_byte_rate")).isPositive();
    }

    @Test
    void aClientOverItsShareOfTimeIsNotReadForOneSample() {
        // Given a connection that is older than its quota, which any packet exceeds
        RawMqtt ann = node.connect(as("ann", "busy"));
        setQuota(Map.of("client-id", "busy"), "request_percentage", 1e-7);
        double before = throttled("request_percentage");
        await().until(() -> ann.ping() != null && throttled("request_percentage") > before);
        long start = System.nanoTime();

        // When
        ann.ping().ping();

        // Then
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(900));
    }

    @Test
    void deliveriesCountForTheShareOfTime() {
        // Given a subscriber that sends nothing more
        setQuota(Map.of("client-id", "quiet"), "request_percentage", 1e-7);
        RawMqtt ann = node.connect(as("ann", "quiet")).subscribe("trucks/ann/#", 0);
        RawMqtt office = node.connect("office");
        long start = System.nanoTime();

        // When
        office.publish("trucks/ann/news", "first", 1).publish("trucks/ann/news", "end", 1);

        // Then
        assertThat(ann.receiveUntil("end")).hasSize(1);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(900));
    }

    @Test
    void anAddressOverItsQuotaOfNewConnectionsIsRefusedAndKeepsTheOthers() {
        RawMqtt earlier = node.connect("ann");
        setQuota(Map.of("ip", "127.0.0.1"), "connection_creation_rate", 1);

        await().pollInterval(Duration.ofMillis(1)).until(() -> node.refusal(as("bob", "")) == MqttSecurityIT.CLOSED);

        earlier.ping();
        await().until(() -> node.refusal(as("bob", "")) == 0);
    }

    private void setQuota(Map<String, String> entity, String key, double value) {
        quotas.put(entity, key);
        alterQuota(entity, key, value);
    }

    private static void alterQuota(Map<String, String> entity, String key, Double value) {
        var change = new ClientQuotaAlteration(
                new ClientQuotaEntity(entity), List.of(new ClientQuotaAlteration.Op(key, value)));
        Patience.resultOf(
                MqttSecurityIT.admin.alterClientQuotas(List.of(change)).all().toCompletionStage());
    }

    private static double throttled(String quota) {
        return MqttSecurityIT.broker
                .member(1)
                .meters()
                .get("sluice.quota.throttled")
                .tag("quota", quota)
                .counter()
                .count();
    }
}
