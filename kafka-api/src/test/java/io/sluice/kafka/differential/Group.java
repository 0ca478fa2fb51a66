/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.reads;
import static io.sluice.kafka.differential.Topologies.topology;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** A scenario's group on one of the two brokers. Its id also makes the names of the scenario's own topics. */
final class Group {
    final String id;
    final Admin admin;
    private final RawClient client;
    private final Transcript transcript;
    private int others;

    Group(String id, Admin admin, RawClient client, Transcript transcript) {
        this.id = id;
        this.admin = admin;
        this.client = client;
        this.transcript = transcript;
    }

    /** Returns a group that does not exist yet. */
    Group another() {
        return another(own(Integer.toString(++others)));
    }

    Group another(String name) {
        return new Group(name, admin, client, transcript);
    }

    String own(String name) {
        return id + "-" + name;
    }

    Member member(String name, Topology topology) {
        return new Member(this, name, topology);
    }

    /** Both brokers must give this answer. */
    <T> T same(String question, T answer) {
        transcript.add(question + ": " + answer);
        return answer;
    }

    /** Each broker must give its own answer, and the reference must list the situation. */
    void differs(String situation, String ofKafka, String ofSluice, Supplier<?> answer) {
        transcript.differences.add(
                new Transcript.Difference(situation, ofKafka, ofSluice, String.valueOf(uncompared(answer))));
    }

    <T> T uncompared(Supplier<T> requests) {
        return transcript.without(requests);
    }

    /** The number of attempts depends on the machine, so none of them is compared. */
    <T> T repeat(Supplier<T> request, Predicate<T> until) {
        return uncompared(
                () -> await().pollInSameThread().dontCatchUncaughtExceptions().until(request::get, until));
    }

    <R extends ApiMessage> R call(ApiMessage request, R response, int version) {
        try {
            return client.call(request, response, (short) version);
        } catch (IOException e) {
            throw new UncheckedIOException("No answer to " + request, e);
        }
    }

    DescribedGroup description() {
        return descriptions(new StreamsGroupDescribeRequestData().setGroupIds(List.of(id)))
                .get(0);
    }

    /** Returns them in the order of the group ids. */
    List<DescribedGroup> descriptions(StreamsGroupDescribeRequestData request) {
        // Kafka shows a new plan only after its coordinator has written another record, for whichever group.
        uncompared(() -> Offsets.commit(another("bystander").member("", null), -1, "one", 0));
        return call(request, new StreamsGroupDescribeResponseData(), 0).groups().stream()
                .map(Descriptions::sorted)
                .sorted(Comparator.comparing(DescribedGroup::groupId))
                .toList();
    }

    /** Compares every field of the description but the error message. */
    void describe() {
        same("description", description().setErrorMessage(null));
    }

    /** Returns the state, or the error if there is one. */
    String state() {
        DescribedGroup group = description();
        return same(
                "state",
                group.errorCode() == 0
                        ? group.groupState()
                        : Errors.forCode(group.errorCode()).name());
    }

    /** Waits until the coordinator knows the topics. */
    void createTopics(Map<String, Integer> counts) {
        List<NewTopic> topics = new ArrayList<>();
        counts.forEach((name, count) -> topics.add(new NewTopic(name, count, (short) 1)));
        result(admin.createTopics(topics).all());
        Member probe = another().member("probe", topology(reads(counts.keySet().toArray(String[]::new))));
        repeat(probe::tryJoin, error -> error == Errors.NONE && probe.statuses().isEmpty());
    }

    /** Brokers apply changes in order, so a coordinator that knows a new topic knows all earlier changes. */
    void awaitMetadata() {
        createTopics(Map.of(another().id, 1));
    }

    void configure(String key, int value) {
        assertThat(tryConfigure(key, Integer.toString(value))).isEqualTo(Errors.NONE);
        awaitMetadata();
    }

    Errors tryConfigure(String key, String value) {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        var group = new ConfigResource(ConfigResource.Type.GROUP, id);
        return same(
                key + "=" + value,
                admin.incrementalAlterConfigs(Map.of(group, List.of(change)))
                        .all()
                        .toCompletionStage()
                        .handle((done, failure) -> failure == null ? Errors.NONE : Errors.forException(failure))
                        .toCompletableFuture()
                        .join());
    }

    Collection<ConfigEntry> settings(ConfigResource.Type type, String name) {
        var resource = new ConfigResource(type, name);
        return result(admin.describeConfigs(List.of(resource)).all())
                .get(resource)
                .entries();
    }

    /** Returns 0 if the topic does not exist. */
    int partitions(String topic) {
        var request = new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(topic)));
        return same(
                "partitions of " + topic,
                call(request, new MetadataResponseData(), 12)
                        .topics()
                        .find(topic)
                        .partitions()
                        .size());
    }

    static <T> T result(KafkaFuture<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
