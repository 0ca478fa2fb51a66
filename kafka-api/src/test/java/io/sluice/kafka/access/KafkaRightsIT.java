/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.access.RightsTable.Row;
import io.sluice.kafka.testing.ApacheKafka;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the requests of {@link RightsIT} to {@link ApacheKafka} with its StandardAuthorizer, and compares the answers. */
@Tag("slow")
class KafkaRightsIT {
    @Test
    void sluiceAllowsAndRefusesWhatKafkaDoes(@TempDir Path folder) throws Exception {
        RightsTable kafka = ofKafka(folder.resolve("kafka"));
        RightsTable sluice = RightsTable.ofSluice(folder.resolve("sluice"));

        List<String> differences = new ArrayList<>();
        for (Row row : RightsTable.ROWS) {
            String expected = comparable(row, kafka.answers().get(row));
            String actual = comparable(row, sluice.answers().get(row));
            if (!actual.equals(expected)) {
                differences.add("\n" + row + "\n  Kafka:  " + expected + "\n  Sluice: " + actual);
            }
        }
        assertThat(differences)
                .as("differences in %d requests", RightsTable.ROWS.size())
                .isEmpty();
    }

    /** Refusals must be equal in every field but the message. Of other answers, only what depends on rights is compared. */
    private static String comparable(Row row, Answer answer) {
        if (!row.isPermitted() && !answer.errors().isEmpty()) {
            return withoutIntendedDifferences(row, answer);
        }
        return "denials " + answer.denials() + ", rights " + answer.reportedRights() + ", shows hidden names: "
                + answer.text().contains("'" + Scene.HIDDEN);
    }

    private static String withoutIntendedDifferences(Row row, Answer answer) {
        String text = answer.text();
        return switch (row.use().rule()) {
            // Both mean that there are none.
            case FETCH -> text.replace("abortedTransactions=[]", "abortedTransactions=null");
            // Kafka fails with UNKNOWN_SERVER_ERROR on an unknown topic id, and writes 0 for a leader that it does not
            // name.
            case SHARE_FETCH, SHARE_ACKNOWLEDGE ->
                row.kind() == RightsTable.Kind.MISSING
                        ? "refused"
                        : text.replace("leaderId=0, leaderEpoch=0", "leaderId=-1, leaderEpoch=-1");
            // Kafka reveals the id of a denied topic, and so that it exists.
            case ALTER_SHARE_GROUP_OFFSETS -> text.replaceAll("id:[\\w-]+", "none");
            default -> text;
        };
    }

    private static RightsTable ofKafka(Path folder) throws Exception {
        Map<String, String> settings = BrokerFixture.settings(RightsTable.ACCOUNTS);
        // Kafka's broker does not log in at its controller.
        settings.put("super.users", "User:root;User:ANONYMOUS");
        try (var kafka = ApacheKafka.start(folder, settings)) {
            await().ignoreExceptions()
                    .untilAsserted(() -> Account.ROOT.connect(kafka.port()).close());
            return RightsTable.of(kafka.port());
        }
    }
}
