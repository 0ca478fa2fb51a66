/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.util.ByteString;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.sql.api.process.SqlProcess;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pure parts of ksqlDB's routes. */
class TranslationTest {
    @Test
    void aQuotedFieldMayContainAnyCharacter() {
        ColumnType map = ColumnType.of("MAP<STRING, STRUCT<`a``> ,(` DECIMAL(4, 2), B STRUCT<>>>");

        Map<String, ColumnType> fields = map.member().fields();

        assertThat(fields).containsOnlyKeys("a`> ,(", "B");
        assertThat(fields.get("a`> ,(").parts()).containsExactly("4", "2");
        assertThat(fields.get("B").fields()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            create or replace table sales as select 1  | table/SALES/create
            CREATE SOURCE STREAM IF NOT EXISTS `a b` () | stream/a b/create
            DROP TYPE IF EXISTS t;                     | type/T/drop
            TERMINATE CSAS_A_1;                        | terminate/CSAS_A_1/execute
            /* why */ DROP STREAM s;                   | statement/UNKNOWN/execute
            """)
    void aCommandIsNamedAfterItsStatement(String statement, String id) {
        assertThat(Entities.commandId(statement)).isEqualTo(id);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            OBJECTS | [{'header':{'queryId':'q','schema':'`N` DOUBLE KEY'}},/{'row':{'columns':[1.50]}},/{'row':{'columns':[2],'tombstone':true}},/{'errorMessage':E}]/
            ARRAYS  | [{'queryId':'q','columnNames':['N'],'columnTypes':['DOUBLE']},[1.50],E]/
            LINES   | {'queryId':'q','columnNames':['N'],'columnTypes':['DOUBLE']}/[1.50]/E/
            """)
    void anErrorAfterSomeRowsEndsEachFormProperly(RowWriter writer, String expected) throws Exception {
        ByteString all = writer.header(
                        "q", SqlProcess.JSON.readTree("[{\"name\":\"N\",\"type\":\"DOUBLE\",\"key\":true}]"))
                .concat(writer.rows(List.of(
                        ByteString.fromString("{\"values\":[1.50]}"),
                        ByteString.fromString("{\"values\":[2],\"deleted\":true}"))))
                .concat(writer.error(Problem.of(ProblemKind.FORBIDDEN, "No.")));

        assertThat(all.utf8String().replace('"', '\'').replace('\n', '/'))
                .isEqualTo(expected.replaceFirst(
                        "E(?=[}\\]/]+$)", "{'@type':'generic_error','error_code':40300,'message':'No.'}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            COUNT(*) -> BIGINT                                    | [] []
            F(map MAP<K, V>, key (K, V) => T) -> BIGINT           | [map, key] [MAP<K, V>, (K, V) => T]
            F(other U, ..., [unit STRING = 'KM']) -> BIGINT       | [other, unit] [U, STRING]
            """)
    void aSignatureIsTakenApart(String signature, String expected) {
        var parts = Signatures.parts(signature);

        assertThat(parts.findValuesAsText("name") + " " + parts.findValuesAsText("type"))
                .isEqualTo(expected);
        assertThat(parts.get("returnType").asText()).isEqualTo("BIGINT");
    }

    @Test
    void noTextOfAnInsertedRowBecomesSql() throws Exception {
        InsertScript script = new InsertScript("s", Map.of("M", ColumnType.of("MAP<STRING, STRING>")));

        script.add(SqlProcess.JSON.readTree("{\"m\": {\"it's\": \"a;b\"}}"));

        assertThatThrownBy(() -> script.add(SqlProcess.JSON.readTree("{\"other`\": 1}")))
                .hasMessageContaining("no column");
        assertThat(script.request().get("sql").asText())
                .isEqualTo("INSERT INTO s (`M`) VALUES (MAP(CAST(:p0 AS STRING) := :p1));\n");
        assertThat(script.request().get("parameters")).hasToString("{\"p0\":\"it's\",\"p1\":\"a;b\"}");
    }
}
