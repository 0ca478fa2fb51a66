/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static io.sluice.connectors.Records.change;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.connectors.Refusal;
import io.sluice.connectors.jdbc.Write.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityTest {
    @Test
    void noTypeHoldsNanoseconds() {
        var column = Column.of("a", "timestamp(6) without time zone", false, false);
        var capacity = new Capacity(column, Dialect.of("jdbc:postgresql:"));

        assertThat(capacity.check(1L, "2024-01-01 00:00:00.123456000")).isNull();
        assertThat(capacity.check(1L, "2024-01-01 00:00:00.1234567")).isEqualTo(new Misfit.Narrow(column, null, true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            postgresql | integer                        | -2147483648                  |
            postgresql | integer                        | 2147483648                   | bigint
            postgresql | smallint[]                     | [1, null, 32768]             | bigint[]
            postgresql | bigint                         | '9223372036854775808'        | numeric
            postgresql | integer                        | '1.5'                        | numeric
            postgresql | integer                        | '007'                        | text
            postgresql | numeric(4,2)                   | '99.990'                     |
            postgresql | numeric(2,2)                   | '0'                          |
            postgresql | numeric(4,2)                   | '100'                        | numeric
            postgresql | numeric(4,2)                   | '0.001'                      | numeric
            postgresql | numeric(4,-2)                  | '150'                        | numeric
            postgresql | real                           | 0.1                          |
            postgresql | real                           | 3.4028235E38                 |
            postgresql | real                           | 'NaN'                        |
            postgresql | real                           | 0.123456789012               | double precision
            postgresql | double precision               | '0.10000000000000001'        |
            postgresql | double precision               | 9007199254740992             |
            postgresql | double precision               | 9007199254740993             | numeric
            postgresql | double precision               | '1.123456789012345678'       | numeric
            postgresql | character varying(2)           | '😀😀'                       |
            postgresql | character varying(2)           | 'ab '                        | text
            postgresql | character(2)                   | 'ab '                        |
            postgresql | date                           | 1700000000000000             | timestamp
            postgresql | timestamp(3) without time zone | '2024-01-01 00:00:00.123000' |
            postgresql | timestamp(3) with time zone    | '2024-01-01T00:00:00.1234Z'  | timestamp(6) with time zone
            mysql      | tinyint unsigned               | 255                          |
            mysql      | tinyint unsigned               | -1                           | bigint
            mysql      | decimal(4,2)                   | '0.001'                      | decimal(65,3)
            mysql      | datetime                       | '2024-01-01 00:00:00.5'      | datetime(6)
            mysql      | varbinary(2)                   | 'AAAA'                       | varbinary(255)
            """)
    void aValueFitsOrNamesAWiderType(String database, String type, String value, String wider) {
        List<Column> columns = List.of(Column.of("a", type, false, false));
        var table = new Table(TableName.parse("t"), columns, Dialect.of("jdbc:" + database + ":"));
        var misfits = new ArrayList<Misfit>();

        try {
            table.plan(change(null, "{'a':" + value + "}"), Action.INSERT, misfits);
        } catch (Refusal e) {
            assertThat(wider).as(e.getMessage()).isNotNull();
        }

        assertThat(misfits)
                .map(misfit -> ((Misfit.Narrow) misfit).type())
                .isEqualTo(Stream.ofNullable(wider).toList());
    }
}
