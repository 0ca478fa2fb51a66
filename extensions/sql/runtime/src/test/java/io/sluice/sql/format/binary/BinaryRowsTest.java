/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.sql.format.RandomRows;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.testing.Seed;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BinaryRowsTest {
    @Test
    void aRowIsReadAsItWasWritten() {
        RandomRows random = new RandomRows(new Random(Seed.get()));
        for (int i = 0; i < 500; i++) {
            List<Field> columns = random.columns(2);
            BinaryRows format = new BinaryRows(columns.stream().map(Field::type).toList());
            Object[] row = random.row(columns, true);

            assertThat(format.read(format.write(row))).isEqualTo(row);
        }
    }

    @Test
    void theBytesAreThoseOfTheDescription() {
        BinaryRows format = new BinaryRows(
                List.of(SqlType.INTEGER, SqlType.STRING, SqlType.decimal(3, 1), SqlType.array(SqlType.BOOLEAN)));

        byte[] data = format.write(new Object[] {-2, "é", new BigDecimal("1.5"), Arrays.asList(true, null)});

        assertThat(HexFormat.of().formatHex(data)).isEqualTo("01" + "0203" + "0604c3a9" + "0402020f" + "0b04010100");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no bytes | '' | version
            a later version | 0200 | version
            another type | 010202 | is no STRUCT
            a missing field | 010d0400 | damaged
            a cut number | 010d020480 | damaged
            an endless number | 010d8080808080808080808000 | damaged
            a decimal without digits | 010d02040200 | damaged
            a negative length | 010d02040201 | damaged
            a length of 2 GiB | 010d020402feffffff0f | damaged
            an unknown tag in a further field | 010d04007f | damaged
            """)
    void aDamagedRowIsRefused(String damage, String hex, String reason) {
        BinaryRows format = new BinaryRows(List.of(SqlType.struct(List.of(Field.of("D", SqlType.decimal(3, 1))))));

        assertThatThrownBy(() -> format.read(HexFormat.of().parseHex(hex)))
                .as(damage)
                .isInstanceOf(RowException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void anOlderRowLacksTheNewColumns() {
        byte[] older = new BinaryRows(List.of(SqlType.INTEGER)).write(new Object[] {1});

        assertThat(new BinaryRows(List.of(SqlType.INTEGER, SqlType.STRING)).read(older))
                .containsExactly(1, null);
    }

    @Test
    void aQueryAndItsReplacementReadEachOthersRows() {
        RandomRows random = new RandomRows(new Random(Seed.get()));
        for (int i = 0; i < 200; i++) {
            List<Field> fields = random.columns(2);
            Object[] struct = random.row(fields, true);
            Object[] first = Arrays.copyOf(struct, 1);
            BinaryRows old = new BinaryRows(List.of(SqlType.struct(fields.subList(0, 1)), SqlType.INTEGER));
            BinaryRows next = new BinaryRows(List.of(SqlType.struct(fields), SqlType.BIGINT));

            assertThat(old.read(next.write(new Object[] {Arrays.asList(struct), -7L})))
                    .containsExactly(Arrays.asList(first), -7);
            assertThat(next.read(old.write(new Object[] {Arrays.asList(first), -7})))
                    .containsExactly(Arrays.asList(Arrays.copyOf(first, struct.length)), -7L);
        }
    }
}
