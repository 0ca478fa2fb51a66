/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.Position;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts as people save them, and values that must stay values. */
class ScriptTest {
    private static final String CLEAN = "DROP STREAM a;\nSELECT 'x;y' AS `b;c`\nFROM s;\n";

    private static List<Statement> parse(String script, Bindings bindings) {
        return Script.split(script, Limits.DEFAULT).stream()
                .map(piece -> Syntax.statement(piece, bindings, Limits.DEFAULT))
                .toList();
    }

    private static Expression selected(String expression, Bindings bindings) {
        Statement.Select select = (Statement.Select)
                parse("SELECT " + expression + " FROM s", bindings).get(0);
        return ((Query.Selected) select.query().items().get(0)).expression();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CLEAN,
                "\uFEFF" + CLEAN,
                "DROP STREAM a;\r\nSELECT 'x;y' AS `b;c`\r\nFROM s;\r\n",
                "-- one\rDROP STREAM a;\rSELECT 'x;y' AS `b;c` -- it's two;\rFROM s;",
                "/* a; 'b */ drop\u00A0stream A;;\n\tselect 'x;y' as \"b;c\" from S -- no semicolon",
            })
    void aScriptMeansTheSameHoweverItIsSaved(String script) {
        List<Statement> statements = parse(script, Bindings.NONE);

        assertThat(statements).hasSize(2).first().isEqualTo(new Statement.Drop(Name.quoted("A"), false, false, false));
        assertThat(((Statement.Select) statements.get(1)).query().items())
                .containsExactly(
                        new Query.Selected(Expression.literal(SqlType.STRING, "x;y"), Optional.of(Name.quoted("b;c"))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "SELECT \u2018x\u2019 FROM s|8|typographic quote",
                "SELECT 'x FROM s; DROP STREAM s|8|never closed",
                "SELECT a /* FROM s|10|never closed",
                "SELECT a\uFFFD FROM s|9|not UTF-8",
                "SELECT a\u200B FROM s|9|ZERO WIDTH SPACE",
                "DROP STREAM b CREATE TYPE t AS INT|15|semicolon is missing",
                "SELECT a FROM|14|ends too early",
            })
    void aMistakeHasItsLineColumnAndCause(String statement, int column, String cause) {
        assertThatThrownBy(() -> parse("DROP STREAM a;\r\n\r\n" + statement, Bindings.NONE))
                .hasMessageContaining(cause)
                .isInstanceOfSatisfying(
                        SqlException.class,
                        mistake -> assertThat(mistake.position()).contains(new Position(3, column)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x' OR '1' = '1", "'; DROP STREAM s; --", "${other}", ":p", "\\'", "$1"})
    void aParameterOrAVariableInQuotesStaysText(String value) {
        Bindings bindings = new Bindings(Map.of("v", value, "other", "no"), Map.of("p", value), Map.of());

        assertThat(List.of(selected(":p", bindings), selected("'${v}'", bindings)))
                .containsOnly(Expression.literal(SqlType.STRING, value));
    }

    @Test
    void aSecondDollarKeepsAVariableAsText() {
        assertThat(selected("'$${v}'", new Bindings(Map.of("v", "1"), Map.of(), Map.of())))
                .isEqualTo(Expression.literal(SqlType.STRING, "${v}"));
    }

    @Test
    void sampleMeansInterval() {
        assertThat(parse("PRINT sample SAMPLE 3 LIMIT 1", Bindings.NONE))
                .isEqualTo(parse("PRINT sample INTERVAL 3 LIMIT 1", Bindings.NONE));
    }

    @Test
    void aVariableCannotAddAClause() {
        Bindings bindings = new Bindings(Map.of("v", "a FROM secrets --"), Map.of(), Map.of());

        assertThatThrownBy(() -> selected("${v}", bindings)).hasMessageContaining("must be one name or literal");
    }
}
