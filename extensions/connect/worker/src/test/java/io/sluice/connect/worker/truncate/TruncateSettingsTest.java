/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.truncate;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TruncateSettingsTest {
    private static final String FLAT = "transforms.a.type=io.debezium.transforms.ExtractNewRecordState";
    private static final String ROUTER = "transforms.b.type=io.debezium.transforms.outbox.EventRouter";

    @Test
    void aSourceWarnsUntilItsUserHasChosen() {
        assertThat(settings().sourceWarning().orElseThrow()).contains("skipped.operations=none");
        assertThat(settings("skipped.operations=none").sourceWarning()).isEmpty();
        assertThat(settings("skipped.operations=d").sourceWarning()).isEmpty();
        assertThat(settings("skipped.operations=d, t", "transforms=a", FLAT).sourceWarning())
                .isEmpty();
    }

    @Test
    void acceptingTheLossKeepsTheOtherSkippedOperations() {
        var flat = settings("skipped.operations=d", "transforms=a", FLAT);

        assertThat(flat.sourceWarning().orElseThrow())
                .startsWith("ExtractNewRecordState")
                .endsWith("skipped.operations=d,t");
    }

    @Test
    void onlyARouterThatGetsAllRecordsMakesAnOutbox() {
        assertThat(settings(ROUTER, "transforms=a, b").sourceWarning()).isEmpty();
        assertThat(settings(ROUTER, "transforms=a").isOutbox()).isFalse();
        assertThat(settings(ROUTER, "transforms=b", "transforms.b.predicate=p").isOutbox())
                .isFalse();
    }

    @Test
    void onlyASinkThatKeepsACopyWarnsOfFlatRecords() {
        String jdbc = "connector.class=io.confluent.connect.jdbc.JdbcSinkConnector";

        assertThat(settings(jdbc, "transforms=a", FLAT).sinkWarning()).isPresent();
        assertThat(settings(jdbc, FLAT).sinkWarning()).isEmpty();
        assertThat(settings(jdbc, "transforms=a", FLAT, "truncate.enabled=false")
                        .sinkWarning())
                .isEmpty();
        assertThat(settings("connector.class=FilesSink", "transforms=a", FLAT).sinkWarning())
                .isEmpty();
    }

    private static TruncateSettings settings(String... pairs) {
        return new TruncateSettings(
                Stream.of(pairs).map(pair -> pair.split("=", 2)).collect(toMap(pair -> pair[0], pair -> pair[1])));
    }
}
