/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.ApacheKafka;
import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.RawClient;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same requests about streams groups to Sluice and to {@link ApacheKafka}, and compares the answers. */
@Tag("slow")
class KafkaStreamsGroupsIT {
    static final int NEVER_MS = 3_600_000;
    static final int MEMBERS_MAX = 5;

    private static final List<Method> SCENARIOS = Stream.of(
                    HeartbeatScenarios.class,
                    TopologyScenarios.class,
                    PlanScenarios.class,
                    AssignmentScenarios.class,
                    StaticMemberScenarios.class,
                    OffsetScenarios.class,
                    EndpointScenarios.class,
                    AdminScenarios.class)
            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .filter(method -> method.isAnnotationPresent(Scenario.class))
            .sorted(Comparator.comparing((Method method) ->
                            method.getAnnotation(Scenario.class).last())
                    .thenComparing(Method::toString))
            .toList();

    private static Map<Method, Transcript> ofKafka;
    private static Map<Method, Transcript> ofSluice;

    @BeforeAll
    @Timeout(600)
    static void askBothBrokers(@TempDir Path folder) throws Exception {
        try (var kafka = ApacheKafka.start(folder.resolve("kafka"), settings())) {
            try (var sluice =
                    new Cluster(folder.resolve("sluice"), 1, id -> settings()).startWithoutInternalTopics(1)) {
                ofSluice = runAll(sluice.member(1).port());
            }
            ofKafka = runAll(kafka.port());
        }
    }

    @TestFactory
    Stream<DynamicTest> sluiceAnswersAsKafkaDoesExceptForTheKnownDifferences() {
        return SCENARIOS.stream().map(scenario -> DynamicTest.dynamicTest(scenario.getName(), () -> compare(scenario)));
    }

    @Test
    void theReferenceListsExactlyTheKnownDifferences() throws IOException {
        List<String> listed = Files.readAllLines(Checkout.file("docs/reference/streams-groups.md")).stream()
                .dropWhile(line -> !line.equals("## Differences from Kafka"))
                .filter(line -> line.startsWith("| ") && !line.startsWith("| situation |"))
                .map(line -> line.substring(2, line.indexOf(" | ")))
                .toList();

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(ofKafka.values().stream()
                        .flatMap(transcript -> transcript.differences.stream())
                        .map(Transcript.Difference::situation)
                        .collect(Collectors.toSet()));
    }

    private static void compare(Method scenario) {
        String name = scenario.getDeclaringClass().getSimpleName() + "." + scenario.getName();
        Transcript kafka = ofKafka.get(scenario);
        Transcript sluice = ofSluice.get(scenario);
        assertThat(kafka.failure).as("%s on Kafka", name).doesNotThrowAnyException();
        assertThat(sluice.failure).as("%s on Sluice", name).doesNotThrowAnyException();
        assertThat(sluice.answers)
                .as("%s: Kafka's answers are expected", name)
                .containsExactlyElementsOf(kafka.answers);
        assertThat(kafka.differences)
                .as("%s on Kafka", name)
                .allMatch(known -> known.actual().equals(known.ofKafka()));
        assertThat(sluice.differences)
                .as("%s on Sluice", name)
                .allMatch(known -> known.actual().equals(known.ofSluice()))
                .noneMatch(known -> known.ofSluice().equals(known.ofKafka()));
    }

    /** No timer fires unless a scenario shortens it, and one coordinator has all groups. */
    private static Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        for (String type : List.of("streams", "consumer", "share")) {
            settings.put("group." + type + ".session.timeout.ms", Integer.toString(NEVER_MS));
            settings.put("group." + type + ".max.session.timeout.ms", Integer.toString(NEVER_MS));
        }
        settings.put("group.max.session.timeout.ms", Integer.toString(NEVER_MS));
        settings.put("offsets.commit.timeout.ms", Integer.toString(NEVER_MS));
        settings.put("offsets.retention.check.interval.ms", Integer.toString(NEVER_MS));
        settings.put("group.streams.min.session.timeout.ms", "200");
        settings.put("group.streams.min.heartbeat.interval.ms", "100");
        settings.put("group.streams.assignment.interval.ms", "0");
        settings.put("group.streams.max.assignment.interval.ms", Integer.toString(NEVER_MS));
        settings.put("group.streams.initial.rebalance.delay.ms", "0");
        settings.put("group.streams.max.size", Integer.toString(MEMBERS_MAX));
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("auto.create.topics.enable", "false");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("allow.everyone.if.no.acl.found", "true");
        return settings;
    }

    private static Map<Method, Transcript> runAll(int port) throws Exception {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (RawClient client = await().ignoreExceptions().until(() -> new RawClient(address), Objects::nonNull);
                Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
            var setup = new Group("setup", admin, client, new Transcript());
            setup.repeat(
                    () -> setup.call(
                            new FindCoordinatorRequestData().setKey(setup.id), new FindCoordinatorResponseData(), 3),
                    found -> found.errorCode() == 0);
            setup.createTopics(Topologies.SHARED);
            Map<Method, Transcript> transcripts = new HashMap<>();
            // They run one at a time, because the records of one group change what Kafka says about another.
            for (Method scenario : SCENARIOS) {
                transcripts.put(scenario, run(scenario, admin, address));
            }
            return transcripts;
        }
    }

    private static Transcript run(Method scenario, Admin admin, InetSocketAddress address) throws Exception {
        var transcript = new Transcript();
        try (var client = new RawClient(address)) {
            scenario.invoke(null, new Group(scenario.getName(), admin, client, transcript));
        } catch (InvocationTargetException e) {
            transcript.failure = e.getCause();
        }
        return transcript;
    }
}
