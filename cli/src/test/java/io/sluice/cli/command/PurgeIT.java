/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.cli.Cli.Said;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.deploy.testing.SluiceTest;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code topics purge}. Each test has a topic of its own, with three records in each of its two partitions, of the years 2001 to 2003. */
@SluiceTest
@Isolated("System.out is where consume writes")
class PurgeIT {
    private final Cli cli;
    private String topic;

    PurgeIT(SluiceBroker broker) {
        this.cli = new Cli(broker.bootstrap());
    }

    @BeforeEach
    void fillTheTopic(TestInfo test) {
        topic = test.getTestMethod().orElseThrow().getName()
                + Integer.toHexString(test.getDisplayName().hashCode());
        cli.out("topics", "create", topic, "-p", "2", "-c", "retention.ms=-1");
        StringBuilder lines = new StringBuilder();
        for (int partition = 0; partition < 2; partition++) {
            for (long year = 2001; year <= 2003; year++) {
                lines.append("{\"value\":\"%d\",\"timestamp\":%d,\"partition\":%d}\n"
                        .formatted(year, (year - 1970) * 31_556_952_000L + 86_400_000L * 30, partition));
            }
        }
        Cli.succeeded(cli.run(lines.toString(), "produce", topic, "--format", "json"));
    }

    private String left() {
        return cli.out("consume", topic, "--last", "100").replace("\n", " ").strip();
    }

    @Test
    void aScriptHasToConfirmIt() {
        assertThat(cli.run("", "topics", "purge", topic))
                .isEqualTo(
                        new Said(2, "", "sluice: this will delete 6 records of " + topic + "; add --yes to confirm\n"));
        assertThat(left()).isEqualTo("2001 2001 2002 2002 2003 2003");

        assertThat(cli.out("topics", "purge", topic, "--yes")).isEqualTo("deleted 6 records of " + topic + "\n");
        assertThat(left()).isEmpty();
        assertThat(cli.out("topics", "purge", topic)).isEqualTo("deleted 0 records of " + topic + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention.ms=7", "--default=retention.ms"})
    void aRetentionThatWouldDeleteRecordsHasToBeConfirmed(String change) {
        Said said = cli.run("", "topics", "configure", topic, change);

        assertThat(said)
                .isEqualTo(new Said(
                        2,
                        "",
                        "sluice: this will let the retention delete up to 6 records of " + topic
                                + "; add --yes to confirm\n"));
        assertThat(cli.out("topics", "describe", topic)).contains("retention.ms = -1");
        assertThat(cli.out("topics", "configure", topic, change, "--yes")).doesNotContain("retention.ms = -1");
    }

    @Test
    void aRetentionIsConfirmedOnlyWhenItBeginsToDelete() {
        cli.out(
                "topics",
                "configure",
                topic,
                "retention.ms=" + Duration.ofDays(36_500).toMillis());
        cli.out("topics", "configure", topic, "cleanup.policy=compact", "retention.ms=7", "--yes");

        Said said = cli.run("", "topics", "configure", topic, "--default", "cleanup.policy");

        assertThat(said.err()).contains("delete up to 6 records");
    }

    @Test
    void aSizeIsConfirmedOnlyIfAPartitionIsLarger() {
        cli.out("topics", "configure", topic, "retention.bytes=1000000000");

        Said said = cli.run("", "topics", "configure", topic, "retention.bytes=10");

        assertThat(said.err()).contains("let the size limit delete the oldest records of " + topic, "add --yes");
    }

    @Test
    void compactionHasToBeConfirmed() {
        Said said = cli.run("", "topics", "configure", topic, "cleanup.policy=compact");

        assertThat(said.err()).contains("let compaction delete all but the newest record of each key", "add --yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"purge", "delete"})
    void readersAreNamedWhileTheRecordsAreStillThere(String command) {
        cli.out("groups", "reset", topic, "--topic", topic, "--to", "earliest");

        Said said = cli.run("", "topics", command, topic);

        assertThat(said.exitCode()).isEqualTo(2);
        assertThat(said.err()).contains(topic + ", which is read by the group ", "add --yes");
        assertThat(left()).isEqualTo("2001 2001 2002 2002 2003 2003");
        assertThat(cli.out("topics", command, topic, "--yes")).startsWith("deleted ");
    }

    @Test
    void onlyOldRecordsAreDeleted() {
        cli.out("topics", "purge", topic, "--yes", "--before", "2002-01-01");
        assertThat(left()).isEqualTo("2002 2002 2003 2003");

        assertThat(cli.out("topics", "purge", topic, "--yes", "--before", "2", "-p", "1", "--json"))
                .isEqualToIgnoringWhitespace(
                        "{\"topic\": \"%s\", \"deleted\": 1, \"partitions\": [{\"partition\": 1, \"startOffset\": 2}]}"
                                .formatted(topic));
        assertThat(left()).isEqualTo("2002 2003 2003");
    }

    @Test
    void aCompactedTopicIsRefusedInWords() {
        cli.out("topics", "configure", topic, "cleanup.policy=compact", "--yes");

        assertThat(cli.run("", "topics", "purge", topic, "--yes").err())
                .startsWith("sluice: topic " + topic + " is compacted: ");
    }

    @Test
    void aTimeBefore1970DeletesNothing() {
        cli.out("topics", "purge", topic, "--yes", "--before", "1969-12-31T23:59:59.999Z");
        cli.out("topics", "purge", topic, "--yes", "--before", "1970-01-01T00:00+01:00");

        assertThat(left()).isEqualTo("2001 2001 2002 2002 2003 2003");
    }

    @Test
    void aMistypedPositionOrPartitionDeletesNothing() {
        assertThat(cli.run("", "topics", "purge", topic, "--yes", "--before", "2002-13-01")
                        .err())
                .startsWith("sluice: --before: ");
        assertThat(cli.run("", "topics", "purge", topic, "--yes", "-p", "0,-1").err())
                .contains("there is no -1");

        assertThat(left()).isEqualTo("2001 2001 2002 2002 2003 2003");
    }
}
