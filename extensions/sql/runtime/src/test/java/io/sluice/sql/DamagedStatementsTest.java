/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.cases.Case;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** No text causes an internal error. */
class DamagedStatementsTest {
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|\\w+|->|:=|=>|\\S");
    private static final List<String> ODD = List.of(
            "NULL",
            "*",
            "''",
            "`a\nb`",
            "`",
            "'",
            "/*",
            "\u2019",
            "\0",
            "${x}",
            ":p",
            "99999999999999999999",
            "1e999",
            "-1",
            "0",
            "ROWTIME",
            "WINDOWSTART",
            ";",
            "ARRAY[]");

    @Test
    void aDamagedStatementIsAcceptedOrRefusedInOneLine() throws IOException {
        Random random = new Random(Seed.get());
        List<Case> cases = CasesTest.all().stream()
                .filter(given -> given.topics().isEmpty())
                .toList();
        List<String> words = cases.stream()
                .flatMap(given -> given.statements().stream())
                .flatMap(statement -> tokens(statement).stream())
                .distinct()
                .toList();
        int accepted = 0;

        for (int i = 0; i < Integer.getInteger("sluice.sql.statements", 5_000); i++) {
            List<String> statements =
                    new ArrayList<>(cases.get(random.nextInt(cases.size())).statements());
            int last = random.nextInt(3) == 0 ? random.nextInt(statements.size()) : statements.size() - 1;
            statements.set(last, damage(tokens(statements.get(last)), random.nextInt(4) == 0 ? ODD : words, random));
            String script = String.join(";\n", statements);
            try {
                new Planning(Limits.DEFAULT).run(script);
                accepted++;
            } catch (SqlException refusal) {
                assertThat(refusal.getMessage()).as(script).isNotBlank().hasLineCount(1);
            } catch (RuntimeException internal) {
                throw new AssertionError(script, internal);
            }
        }

        assertThat(accepted).as("statements that got past the planner").isGreaterThan(50);
    }

    private static List<String> tokens(String statement) {
        return TOKEN.matcher(statement)
                .results()
                .map(token -> token.group())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String damage(List<String> tokens, List<String> words, Random random) {
        int place = random.nextInt(tokens.size());
        switch (random.nextInt(6)) {
            case 0 ->
                tokens.subList(place, Math.min(tokens.size(), place + 1 + random.nextInt(4)))
                        .clear();
            case 1 -> tokens.add(place, words.get(random.nextInt(words.size())));
            case 2, 3 -> tokens.set(place, tokens.get(random.nextInt(tokens.size())));
            default -> tokens.set(place, words.get(random.nextInt(words.size())));
        }
        return String.join(" ", tokens);
    }
}
