/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.function.Functions;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Syntax;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.JsonTrees;
import io.sluice.sql.type.SqlType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs the examples in {@code expressions.txt}: the rules of expressions, and every function. */
class ExpressionsTest {
    private static final Pattern EXAMPLE = Pattern.compile("(.*?)\\s+==> (.*)");

    private static List<String> lines() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/expressions.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    @TestFactory
    Stream<DynamicTest> eachExampleHasItsResult() throws IOException {
        return lines().stream()
                .map(line -> DynamicTest.dynamicTest(line, () -> {
                    Matcher example = EXAMPLE.matcher(line);
                    assertThat(example.matches()).isTrue();

                    String result = evaluate(example.group(1));

                    if (example.group(2).startsWith("refused")) {
                        assertThat(result)
                                .as(example.group(1))
                                .startsWith("refused")
                                .contains(example.group(2).substring("refused: ".length()));
                    } else {
                        assertThat(result).as(example.group(1)).isEqualTo(example.group(2));
                    }
                }));
    }

    @Test
    void everyScalarFunctionHasAnExample() throws IOException {
        String examples = String.join("\n", lines());

        assertThat(Functions.all())
                .map(Documentation::name)
                .filteredOn(Functions::isScalar)
                .allMatch(name ->
                        Pattern.compile("\\b" + name + "\\(").matcher(examples).find());
    }

    @Test
    void aPrintedExpressionIsReadAsTheSame() throws IOException {
        for (String line : lines()) {
            if (!line.contains("==> refused")) {
                Expression expression = Syntax.expression(line.substring(0, line.indexOf("==>")), Limits.DEFAULT);

                assertThat(Syntax.expression(expression.toString(), Limits.DEFAULT))
                        .isEqualTo(expression);
            }
        }
    }

    /** The type and the value, followed by what the row has reported. */
    private static String evaluate(String text) {
        Set<String> reported = new TreeSet<>();
        Problems problems = new Problems() {
            @Override
            public void error(String place, String reason) {
                reported.add(" (error)");
            }

            @Override
            public void overflow() {
                reported.add(" (overflow)");
            }
        };
        List<Field> nulls = List.of(
                Field.of("NO_INT", SqlType.INTEGER),
                Field.of("NO_TEXT", SqlType.STRING),
                Field.of("NO_ARRAY", SqlType.array(SqlType.INTEGER)));
        try {
            Operand operand = new ExpressionCompiler(nulls, Limits.DEFAULT, warning -> reported.add(" (warning)"))
                    .column(Syntax.expression(text, Limits.DEFAULT));
            Object value = operand.evaluator()
                    .evaluate(new Evaluation(Limits.DEFAULT, problems).start(new Object[nulls.size()]));
            return operand.type() + " " + JsonTrees.forPeople(value, operand.type()) + String.join("", reported);
        } catch (SqlException mistake) {
            return "refused: " + mistake.getMessage();
        }
    }
}
