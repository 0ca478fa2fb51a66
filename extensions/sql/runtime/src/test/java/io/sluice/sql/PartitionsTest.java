/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replacement of a partitioned plan must move its rows as the stored one does. */
class PartitionsTest {
    private final Planning planning = new Planning(Limits.DEFAULT);

    @ParameterizedTest
    @CsvSource({
        "l3, KAFKA, r3, KAFKA, k, ''",
        "l3, JSON, r3, JSON, k, ''",
        "l3, KAFKA, r4, KAFKA, k, join-1-left 4",
        "l3, JSON, r3, KAFKA, k, join-1-left 3",
        "l3, KAFKA, r3, KAFKA, v, join-1-left 3",
        "l3, AVRO, r4, AVRO, k, join-1-left 4 join-1-right 4",
    })
    void aSideOfAJoinStaysOnlyWithTheKeyBytesAndPartitionsOfTheOther(
            String left, String leftFormat, String right, String rightFormat, String column, String moved) {
        planning.run("CREATE STREAM l (k INT KEY, v INT) WITH (value_format = 'JSON', kafka_topic = '" + left
                + "', key_format = '" + leftFormat + "')");
        planning.run("CREATE TABLE r (k INT PRIMARY KEY, w INT) WITH (value_format = 'JSON', kafka_topic = '" + right
                + "', key_format = '" + rightFormat + "')");

        Plan plan = planning.partitioned("SELECT * FROM l JOIN r ON l." + column + " = r.k");

        assertThat(plan.root().all().stream()
                        .flatMap(step -> step instanceof Step.Repartition repartition
                                ? Stream.of(repartition.name() + " "
                                        + repartition.partitioning().count())
                                : Stream.empty())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(moved);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT v, COUNT(*) FROM l GROUP BY v|true",
                "SELECT k, COUNT(*) FROM l GROUP BY k|false",
                "SELECT w, COUNT(*) FROM r GROUP BY w|false",
                "SELECT * FROM l JOIN r ON l.v = r.k|false",
                "SELECT * FROM l JOIN a ON l.v = a.k|true",
            })
    void stateSurvivesMorePartitionsOnlyBehindARepartition(String query, boolean survives) {
        planning.run("""
                CREATE STREAM l (k INT KEY, v INT) WITH (format = 'JSON', kafka_topic = 'l3');
                CREATE TABLE r (k INT PRIMARY KEY, w INT) WITH (format = 'JSON', kafka_topic = 'r3');
                CREATE TABLE a (k INT PRIMARY KEY, w INT) WITH (format = 'AVRO', kafka_topic = 'a3');
                """);

        assertThat(planning.partitioned(query).survivesMorePartitions()).isEqualTo(survives);
    }

    @Test
    void aNewSinkHasThePartitionsOfItsFirstSource() {
        planning.run("CREATE STREAM l (k INT KEY, v INT) WITH (format = 'JSON', kafka_topic = 'l7')");

        planning.run("CREATE STREAM copy AS SELECT * FROM l");

        assertThat(planning.partitionsOf("COPY")).isEqualTo(7);
    }
}
