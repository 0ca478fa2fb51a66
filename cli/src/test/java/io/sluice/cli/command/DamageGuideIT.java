/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cli.Cli;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.http.ThreeBrokers;
import io.sluice.testing.Checkout;
import io.sluice.testing.LogLines;
import io.sluice.testing.node.Readiness;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the commands of {@code docs/guides/damage.md} against three nodes whose files change under them. */
@Isolated
@Tag("slow")
class DamageGuideIT {
    private static final Pattern BLOCK = Pattern.compile("```(sh|text)\n(.*?)```", Pattern.DOTALL);
    private static final String GIVE_UP = "cluster give-up --yes --topic=orders --partition=0 --offsets=";

    @TempDir
    private Path folder;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<SluiceBroker> brokers = new ArrayList<>();

    @AfterEach
    void stop() {
        ThreeBrokers.stop(brokers);
    }

    @Test
    void damageIsRepairedOrNamedAndGivenUp() throws Exception {
        brokers.addAll(ThreeBrokers.start(folder, (builder, index) -> {}));
        writeBatchesOfAHundred();

        oneBadReplicaIsRepaired();
        aRangeWithoutAGoodCopyIsGivenUp();
        aNodeThatIsAwayIsNotTakenForChecked();
    }

    private void oneBadReplicaIsRepaired() throws Exception {
        damage("orders", "order-150;", 2);
        damage(TopicNames.METADATA, "orders", 3);

        follow("Check now", 0, 0);

        assertThat(content("orders", 2)).isEqualTo(content("orders", 1));
        assertThat(content(TopicNames.METADATA, 3)).contains("orders");
        assertThat(metric(2, "sluice.damage.repaired")).isEqualTo(1);
        assertThat(run(GIVE_UP + "0-599").err()).contains("No replica reports damage");
        assertThat(run(GIVE_UP + "9-1").exitCode()).isEqualTo(2);
    }

    private void aRangeWithoutAGoodCopyIsGivenUp() throws Exception {
        damage("orders", "order-350;", 1, 2, 3);
        Cli.Said scrub = run("cluster scrub --json");
        assertThat(scrub.exitCode()).as("%s", scrub).isEqualTo(1);
        assertThat(scrub.out()).contains("\"healthy\" : false", "\"complete\" : true", "no-good-copy");
        assertThat(metric(1, "sluice.damage.ranges", "state", "no-good-copy")).isEqualTo(1);

        try (LogLines audit = new LogLines("sluice.audit")) {
            follow("If no good copy exists", 1, 0);
            assertThat(audit.containing("gave up offsets 300-399 of orders-0")).isNotEmpty();
        }

        assertThat(run("cluster scrub --status").out())
                .contains("node 3, offsets 300-399: given up")
                .doesNotContain("300-399: repaired");
        Cli.succeeded(run("cluster scrub"));
        assertThat(Cli.succeeded(run("consume orders")).out().lines())
                .containsExactlyElementsOf(IntStream.range(0, 600)
                        .filter(offset -> offset / 100 != 3)
                        .mapToObj(offset -> "order-" + offset + ";")
                        .toList());
    }

    private void aNodeThatIsAwayIsNotTakenForChecked() throws Exception {
        brokers.remove(2).close();
        Cli.Said scrub = run("cluster scrub");
        assertThat(scrub.exitCode()).isEqualTo(1);
        assertThat(scrub.out()).as("%s", scrub).contains("node 3: not checked");

        damage("orders", "order-50;", 1, 2);

        assertThat(run("cluster scrub").out()).contains("offsets 0-99: waiting for node 3");
        await().until(() -> brokers.stream()
                .noneMatch(one -> one.broker().node().liveBrokers().contains(3)));
        assertThat(run(GIVE_UP + "0-599").err()).contains("no answer from node 3");
        assertThat(Cli.succeeded(run(GIVE_UP + "0-599 --force")).out()).isEqualTo("gave up offsets 0-99 of orders-0\n");
    }

    /** Each line that the section shows must be in the output. An election may add a line to the state. */
    private void follow(String heading, Integer... exitCodes) throws IOException {
        String guide = Files.readString(Checkout.file("docs/guides/damage.md"));
        int start = guide.indexOf("## " + heading);
        Matcher block = BLOCK.matcher(guide).region(start, guide.indexOf("\n## ", start));
        List<Cli.Said> said = new ArrayList<>();
        while (block.find()) {
            if (block.group(1).equals("sh")) {
                said.add(run(block.group(2).strip().substring("sluice ".length())));
            } else {
                Cli.Said last = said.get(said.size() - 1);
                block.group(2)
                        .lines()
                        .forEach(line -> assertThat(last.out() + last.err())
                                .containsPattern(Pattern.quote(line.replaceFirst("^state +", ""))
                                        .replace("...", "\\E.*\\Q")));
            }
        }
        assertThat(said).as("%s", said).extracting(Cli.Said::exitCode).containsExactly(exitCodes);
    }

    private void writeBatchesOfAHundred() throws Exception {
        Cli.succeeded(run("topics create orders -p 1 -r 3"));
        Readiness.awaitTopic(brokers.stream().map(one -> one.broker().node()).toList(), "orders");
        for (int first = 0; first < 600; first += 100) {
            String records = IntStream.range(first, first + 100)
                    .mapToObj(offset -> "{\"value\": \"order-" + offset + ";\"}")
                    .collect(Collectors.joining(",", "[", "]"));
            HttpRequest request = HttpRequest.newBuilder(
                            brokers.get(0).http().orElseThrow().resolve("/v1/topics/orders/records"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(records))
                    .build();
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }
        for (int node : List.of(1, 2, 3)) {
            await().ignoreExceptions().until(() -> content("orders", node).contains("order-599;"));
        }
    }

    private void damage(String topic, String text, int... nodes) throws IOException {
        for (int node : nodes) {
            try (RandomAccessFile file =
                    new RandomAccessFile(segment(topic, node).toFile(), "rw")) {
                file.seek(content(topic, node).indexOf(text));
                file.write('X');
            }
        }
    }

    private String content(String topic, int node) throws IOException {
        return Files.readString(segment(topic, node), StandardCharsets.ISO_8859_1);
    }

    private Path segment(String topic, int node) throws IOException {
        try (Stream<Path> partitions = Files.list(folder.resolve("node-" + node + "/topics/" + topic))) {
            return partitions.findFirst().orElseThrow().resolve("0".repeat(20) + ".log");
        }
    }

    private double metric(int node, String name, String... tags) {
        var meter =
                brokers.get(node - 1).broker().metrics().get(name).tags(tags).meter();
        return meter.measure().iterator().next().getValue();
    }

    private Cli.Said run(String words) {
        return new Cli(brokers.get(0).bootstrap()).run("", (words + " --timeout 90").split(" "));
    }
}
