/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static io.sluice.connectors.Records.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.connectors.Change;
import io.sluice.connectors.Records;
import io.sluice.connectors.Refusal;
import java.math.BigDecimal;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConversionTest {
    private static final SourceTypes UNKNOWN = new SourceTypes(Set.of(), null);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            millis | timestamp without time zone    | 253402300799000    | 9999-12-31 23:59:59
            micros | timestamp(0) without time zone | 1000000            | 1970-01-01 00:00:01
            micros | timestamp without time zone    | 253402300800000000 | 10000-01-01 00:00
            micros | timestamp without time zone    | -9223372036854775000 | after the year 294246
            nanos  | time(3) without time zone      | 1000000            | 00:00:00.001
            bytes  | pg_lsn                         | 'MC8x'             | 0/1
            bytes  | text                           | 'MC8x'             | MC8x
            json   | jsonb                          | '5'                | 5
            """)
    void aHeaderSaysHowAValueIsRead(String header, String type, String value, String expected) {
        Change change = Records.change("1", "{}");
        change.record().headers().addString("sluice." + header + ".C", "");

        Object converted = Conversion.of(change, "postgresql").convert(Column.of("c", type, false, false), json(value));

        assertThat(converted).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            postgresql | timestamp without time zone    | 1000001                | 1970-01-01 00:00:01.000001
            postgresql | timestamp(3) without time zone | 1000001                | 1970-01-01 00:16:40.001
            postgresql | timestamp(0) without time zone | 1700000000000000       | 2023-11-14 22:13:20
            mysql      | timestamp without time zone    | 1700000000000          | 2023-11-14 22:13:20
            ``         | timestamp with time zone       | 1700000000000000000    | 2023-11-14 22:13:20
            ``         | timestamp without time zone    | '2024-01-01T01:00+02:00' | 2023-12-31 23:00
            postgresql | timestamp(3) without time zone | -9223372036832400000   | -infinity
            postgresql | date                           | -719163                | 0001-12-31 BC
            postgresql | date                           | '2024-02-29Z'          | 2024-02-29
            postgresql | date                           | 2146033979             | infinity
            postgresql | date                           | '-5877611-06-22Z'      | -infinity
            postgresql | timestamp without time zone    | '+292278994-08-16T23:00:00Z' | infinity
            postgresql | time(3) without time zone      | 86400000               | 24:00:00
            mysql      | time(0) without time zone      | -1500000               | -00:00:01.5
            postgresql | interval                       | 90000000001            | 25:00:00.000001
            postgresql | numeric(30,10)                 | '12345678901234567890.1' | 12345678901234567890.1
            postgresql | numeric                        | 'NAN'                  | NaN
            mysql      | float                          | -3.4028235E38          | -3.4028234663852886E38
            mysql      | bigint unsigned                | -9223372036854775807   | 9223372036854775809
            ``         | integer                        | 2.0                    | 2
            postgresql | bit(10)                        | 'AQE='                 | 0100000001
            postgresql | bytea                          | 'AP8='                 | \\x00ff
            postgresql | jsonb                          | '5'                    | 5
            ``         | jsonb                          | '5'                    | "5"
            ``         | text                           | {'b':1,'a':[true]}     | {"a":[true],"b":1}
            postgresql | text[]                         | ['a\\'},b',null,'NULL'] | {"a\\"},b",NULL,"NULL"}
            postgresql | extensions.hstore              | {'a':null,'b':'c'}     | "a"=>NULL,"b"=>"c"
            postgresql | circle                         | {'center':{'x':1,'y':2},'radius':3} | <(1,2),3>
            mysql      | year                           | 1900                   | 0000
            postgresql | date[]                         | [[0],[1]]              | {{"1970-01-01"},{"1970-01-02"}}
            """)
    void aValueWithoutASchemaIsReadByItsColumn(String origin, String type, String value, String expected) {
        Column column = Column.of("c", type, false, false);

        Object converted = new Conversion(origin, "postgresql", UNKNOWN).convert(column, json(value));

        assertThat(PostgresDialect.text(column, converted)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            int           | 1.5                   | a whole number
            int           | '0 OR 1=1'            | a whole number
            int           | '1e999999999'         | a whole number
            decimal(10,2) | 'AMg='                | decimal.handling.mode=string
            point         | {'x':1}               | a geometry
            text[]        | ['[Ljava.lang.String;@1f'] | several dimensions
            blob          | 'not base64!'         | base64
            date          | '2023-02-29'          | a valid date
            """)
    void aValueThatWouldChangeIsRefused(String type, String value, String hint) {
        Column column = Column.of("c", type, false, false);

        assertThatThrownBy(() -> new Conversion("mysql", "mysql", UNKNOWN).convert(column, json(value)))
                .isInstanceOf(Refusal.class)
                .hasMessageContainingAll("\"c\"", hint);
    }

    @Test
    void theScaleInTheSchemaOfARecordCannotFillTheMemory() {
        Column column = Column.of("c", "text", false, false);
        var conversion = new Conversion("", "postgresql", UNKNOWN);

        assertThat((String) conversion.convert(column, new BigDecimal("1e-9"))).isEqualTo("0.000000001");
        assertThat(((String) conversion.convert(column, new BigDecimal("1e999999"))).length())
                .isEqualTo("1E+999999".length());
    }
}
