/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.sql.aggregate.Aggregates;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.function.Functions;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Random expressions, aggregates, groups and joins give PostgreSQL's results, or fail as they do there. */
@Tag("slow")
@Timeout(3_600)
class PostgresIT {
    private static final int CASES = Integer.getInteger("sluice.sql.cases", 8_000);

    /** PostgreSQL has no function with such a meaning, or the result is random. */
    private static final Pattern ONLY_OURS =
            Pattern.compile("(MASK|URL_|MAP_|AS_|GEO_|APPROX_|STRINGTO|CUBE_).*|.*(_FROM_BYTES|TOSTRING)"
                    + "|ARRAY_(DISTINCT|EXCEPT|INTERSECT|UNION)|JSON_(ARRAY_CONTAINS|CONCAT|RECORDS)|TO_JSON_STRING|SPLIT_TO_MAP|PARSE_TIME"
                    + "|ELT|FIELD|ENTRIES|REDUCE|EXPLODE|HISTOGRAM|COLLECT_SET|RANDOM|UUID");

    private final Random random = new Random(Seed.get());

    @TempDir
    Path folder;

    @Test
    void expressionsAgree() throws Exception {
        assertAgreement(new Expressions(random)::next, CASES);
    }

    @Test
    void aggregatesAgree() throws Exception {
        assertAgreement(new Aggregations(random)::next, CASES / 4);
    }

    @Test
    void groupsAndJoinsAgree() throws Exception {
        assertAgreement(new Queries(random)::next, CASES / 200);
    }

    @Test
    void everyFunctionThatBothHaveIsDrawn() throws IOException {
        String drawn = Stream.concat(
                        Expressions.forms().stream().map(Expressions.Form::ours),
                        Aggregations.FORMS.stream().map(Aggregations.Form::ours))
                .collect(Collectors.joining(" "));

        assertThat(Stream.concat(Functions.all().stream(), Aggregates.all().stream())
                        .map(Documentation::name))
                .filteredOn(name ->
                        !Pattern.compile("\\b" + name + "\\(").matcher(drawn).find())
                .allMatch(ONLY_OURS.asMatchPredicate());
    }

    private void assertAgreement(Supplier<Trial> draw, int count) throws Exception {
        List<Trial> trials = Stream.generate(draw).limit(count).toList();

        List<JsonNode> answers =
                new Database(folder).answers(trials.stream().map(Trial::query).toList());

        List<String> differences = IntStream.range(0, count)
                .mapToObj(i -> trials.get(i).check().apply(answers.get(i)))
                .flatMap(difference -> difference.stream())
                .sorted(Comparator.comparingInt(String::length))
                .toList();
        assertThat(differences.size())
                .as(
                        "the shortest differences:%n%s%n",
                        differences.stream().limit(40).collect(Collectors.joining("\n")))
                .isZero();
    }
}
