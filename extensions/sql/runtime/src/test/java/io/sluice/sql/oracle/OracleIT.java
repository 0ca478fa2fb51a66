/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a query has written when its input ends equals the result of a database. */
@Tag("slow")
class OracleIT {
    @Test
    @org.junit.jupiter.api.Timeout(3_600)
    void randomQueriesAgreeWithCalcite() {
        List<String> disagreements = Comparison.all()
                .limit(Integer.getInteger("sluice.sql.queries", 100))
                .flatMap(comparison -> comparison.disagreement(UnaryOperator.identity()).stream())
                .limit(5)
                .toList();

        assertThat(disagreements).isEmpty();
    }

    /** Each change makes the engine behave as it would with a mistake in that rule. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "(?<= )>(?= )|>=",
                "LEFT JOIN|INNER JOIN",
                "SESSION \\((\\d+) |SESSION (1$1 ",
                "WITHIN \\((\\d+ \\w+), (\\d+ \\w+)\\)|WITHIN ($2, $1)",
                "COUNT\\(DISTINCT |COUNT(",
                "(FROM t WHERE .*) HAVING .*$|$1",
                "(TUMBLING \\(SIZE \\d+ MILLISECONDS)|$1, GRACE PERIOD 0 MILLISECONDS",
            })
    void aPlantedMistakeIsFound(String place, String mistake) {
        Pattern pattern = Pattern.compile(place);

        Optional<String> found = Comparison.all()
                .filter(comparison -> pattern.matcher(comparison.query().ours()).find())
                .limit(50)
                .flatMap(comparison ->
                        comparison.disagreement(query -> pattern.matcher(query).replaceAll(mistake)).stream())
                .findFirst();

        assertThat(found).get().asString().contains(" row of ");
    }
}
