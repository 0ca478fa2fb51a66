/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.Operation;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.ConfigSource;
import io.sluice.settings.ResolvedConfig;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigChangesTest {
    private final ConfigChanges changes = new ConfigChanges(BrokerSettings.defaults());

    private ConfigChanges.Outcome topic(Map<String, String> current, ConfigOp... ops) {
        return changes.topic(current, false, List.of(ops));
    }

    private static ConfigOp set(String key, String value) {
        return new ConfigOp(key, Operation.SET, value);
    }

    @Test
    void setAddsAndReplacesAndDeleteRemoves() {
        ConfigChanges.Outcome outcome = topic(
                Map.of("retention.ms", "1", "segment.ms", "2", "flush.ms", "3"),
                set("retention.ms", " 5 "),
                set("retention.bytes", "6"),
                new ConfigOp("segment.ms", Operation.DELETE, null));

        assertThat(outcome.error()).isEqualTo(ErrorCode.NONE);
        assertThat(outcome.configs())
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of("retention.ms", "5", "retention.bytes", "6", "flush.ms", "3"));
    }

    @Test
    void replaceAllForgetsWhatIsNotNamed() {
        ConfigChanges.Outcome outcome =
                changes.topic(Map.of("retention.ms", "1", "segment.ms", "2"), true, List.of(set("retention.ms", "5")));

        assertThat(outcome.configs()).isEqualTo(Map.of("retention.ms", "5"));
    }

    @Test
    void appendAndSubtractWorkOnWhatIsInForce() {
        ConfigOp append = new ConfigOp("cleanup.policy", Operation.APPEND, "compact");
        ConfigOp subtract = new ConfigOp("cleanup.policy", Operation.SUBTRACT, "delete");

        assertThat(topic(Map.of(), append).configs())
                .as("the default is in force")
                .isEqualTo(Map.of("cleanup.policy", "delete,compact"));
        assertThat(topic(Map.of("cleanup.policy", "compact"), append).configs())
                .as("what is there is not added again")
                .isEqualTo(Map.of("cleanup.policy", "compact"));
        assertThat(topic(Map.of("cleanup.policy", "delete,compact"), subtract).configs())
                .isEqualTo(Map.of("cleanup.policy", "compact"));
        ConfigOp replicas = new ConfigOp("leader.replication.throttled.replicas", Operation.APPEND, "0:1,1:1");
        assertThat(topic(Map.of(), replicas).configs())
                .as("a key that no broker key stands behind")
                .isEqualTo(Map.of("leader.replication.throttled.replicas", "0:1,1:1"));
    }

    @Test
    void wrongChangesAreRefusedByName() {
        assertThat(topic(Map.of(), set("retention.msec", "5")).message())
                .isEqualTo("retention.msec: unknown key; did you mean retention.ms?");
        assertThat(topic(Map.of(), set("retention.ms", "soon")).message())
                .isEqualTo("retention.ms=soon: must be a whole number, at least -1");
        assertThat(topic(Map.of(), set("retention.ms", null)).error()).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(topic(Map.of(), set("segment.bytes", "14")).error()).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(topic(Map.of(), new ConfigOp("retention.ms", Operation.APPEND, "5"))
                        .message())
                .isEqualTo(
                        "retention.ms: APPEND works only for lists, but this setting must be a whole number, at least -1");
        assertThat(topic(Map.of(), set("retention.ms", "5"), set("retention.ms", "6"))
                        .error())
                .isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(topic(Map.of("min.compaction.lag.ms", "9"), set("max.compaction.lag.ms", "5"))
                        .message())
                .isEqualTo("min.compaction.lag.ms=9: must not be larger than max.compaction.lag.ms=5");
    }

    @Test
    void compactionLagsMayNotContradictTheBrokers() {
        ConfigChanges lagging =
                new ConfigChanges(BrokerSettings.parse(Map.of("log.cleaner.max.compaction.lag.ms", "5")));

        assertThat(lagging.newTopic(Map.of("min.compaction.lag.ms", "9")).message())
                .isEqualTo("min.compaction.lag.ms=9: must not be larger than max.compaction.lag.ms=5");
        assertThat(lagging.newTopic(Map.of("min.compaction.lag.ms", "9", "max.compaction.lag.ms", "10"))
                        .error())
                .isEqualTo(ErrorCode.NONE);
    }

    @Test
    void whatIsSetForThisBrokerCountsForTopicsButNotForOtherBrokers() {
        ConfigChanges running = changes.in(new FakeImage(Map.of("log.cleanup.policy", "compact"), Map.of()));

        var topic = running.topic(Map.of(), false, List.of(new ConfigOp("cleanup.policy", Operation.APPEND, "delete")));
        var other = running.broker(
                Map.of(), false, List.of(new ConfigOp("log.cleanup.policy", Operation.APPEND, "delete")));

        assertThat(topic.configs()).isEqualTo(Map.of("cleanup.policy", "compact,delete"));
        assertThat(other.configs()).isEqualTo(Map.of("log.cleanup.policy", "delete"));
    }

    @Test
    void brokersTakeDynamicKeysOnly() {
        assertThat(changes.broker(Map.of(), false, List.of(set("log.retention.ms", "5")))
                        .configs())
                .isEqualTo(Map.of("log.retention.ms", "5"));
        assertThat(changes.broker(Map.of(), false, List.of(set("num.partitions", "5")))
                        .message())
                .isEqualTo(
                        "num.partitions: can't be changed while the broker runs; set it in the configuration file and restart");
        assertThat(changes.broker(Map.of(), true, List.of(set("num.partitions", "1"), set("log.retention.ms", "5")))
                        .configs())
                .as("repeating what is in force is no change")
                .isEqualTo(Map.of("log.retention.ms", "5"));
    }

    @Test
    void deletingAKeyThatIsUnknownOrReadOnlySucceeds() {
        List<ConfigOp> delete = List.of(
                new ConfigOp("key.of.a.newer.kafka", Operation.DELETE, null),
                new ConfigOp("num.partitions", Operation.DELETE, null));

        assertThat(List.of(
                        changes.topic(Map.of(), false, delete),
                        changes.broker(Map.of(), false, delete),
                        changes.group(Map.of(), false, delete)))
                .containsOnly(new ConfigChanges.Outcome(ErrorCode.NONE, null, Map.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "num.io.threads",
                "log.cleaner.threads",
                "max.connections.per.ip",
                "listener.name.plaintext.max.connections"
            })
    void whatKafkaChangesAtRuntimeIsStoredAndDescribed(String key) {
        ConfigChanges.Outcome outcome = changes.broker(Map.of(), false, List.of(set(key, "7")));

        assertThat(outcome.message()).isNull();
        assertThat(new ConfigResolver(BrokerSettings.defaults()).broker(new FakeImage(outcome.configs(), Map.of())))
                .filteredOn(config -> config.source() == ConfigSource.DYNAMIC_BROKER)
                .map(config -> config.key() + "=" + config.value())
                .containsExactly(key + "=7");
    }

    @Test
    void aProtectionThatWouldNotApplyIsRefusedUnlessItIsInForce() {
        ConfigChanges secured = new ConfigChanges(BrokerSettings.parse(Map.of("ssl.keystore.location", "a.jks")));
        String ofListener = "listener.name.plaintext.ssl.keystore.location";

        assertThat(Stream.of(set(ofListener, "a.jks"), set(ofListener, "b.jks"), set("ssl.client.auth", "required"))
                        .map(op -> secured.broker(Map.of(), false, List.of(op)).error()))
                .containsExactly(ErrorCode.NONE, ErrorCode.INVALID_REQUEST, ErrorCode.INVALID_REQUEST);
    }

    @Test
    void noSecretCanBeStoredInTheMetadata() {
        assertThat(ConfigCatalog.BROKER.all())
                .filteredOn(ConfigKey::sensitive)
                .isNotEmpty()
                .noneMatch(ConfigKey::dynamic);
    }

    @Test
    void aBrokersWholeConfigurationCanBeWrittenBackWithAChange() {
        List<ConfigOp> all = new ConfigResolver(BrokerSettings.defaults())
                .broker(FakeImage.EMPTY).stream()
                        .filter(config -> config.value() != null)
                        .map(config -> set(config.key().name(), config.value()))
                        .map(op -> op.key().equals("num.io.threads") ? set(op.key(), "7") : op)
                        .toList();

        assertThat(changes.broker(Map.of(), true, all).message()).isNull();
    }

    @Test
    void aGroupFollowsTheBrokerKeysThatWereChangedAtRuntime() {
        String key = "group.consumer.assignment.interval.ms";
        FakeImage image = new FakeImage(
                changes.broker(Map.of(), false, List.of(set(key, "20"))).configs(), Map.of(key, "30"));

        assertThat(new GroupConfigs(BrokerSettings.defaults())
                        .of(image, "g")
                        .intValue("consumer.assignment.interval.ms"))
                .isEqualTo(20);
    }

    @Test
    void aGroupKeyWithoutABrokerKeyIsTheSynonymOfItsDefault() {
        assertThat(new ConfigResolver(BrokerSettings.defaults()).group(FakeImage.EMPTY, "g"))
                .filteredOn(config -> config.key().name().equals("share.auto.offset.reset"))
                .flatMap(ResolvedConfig::candidates)
                .containsExactly(
                        new ResolvedConfig.Candidate("share.auto.offset.reset", "creation", ConfigSource.DEFAULT));
    }

    @Test
    void anUnknownGroupSettingIsRefused() {
        assertThat(changes.group(Map.of(), false, List.of(set("consumer.session.timeout", "50000")))
                        .message())
                .contains("did you mean consumer.session.timeout.ms?");
    }

    @Test
    void writingBackEverythingThatWasReadIsAccepted() {
        ConfigResolver resolver = new ConfigResolver(BrokerSettings.defaults());
        List<ConfigOp> all = resolver.topic(FakeImage.EMPTY, Map.of("retention.ms", "5"), 1).stream()
                .map(config -> set(config.key().name(), config.value()))
                .toList();

        ConfigChanges.Outcome outcome = changes.topic(Map.of("retention.ms", "5"), true, all);

        assertThat(outcome.message()).isNull();
        assertThat(outcome.configs()).hasSize(34).containsEntry("retention.ms", "5");
    }
}
