/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlErrorsTest {
    @ParameterizedTest
    @CsvSource({
        "HY000, 3819, true, false",
        "HY000, 1290, false, true",
        "40001, 0, false, true",
        "42501, 0, false, false"
    })
    void onlyTheFaultOfARecordMakesItADeadLetter(String state, int code, boolean refused, boolean retried) {
        var error = new SQLException("failed", state, code);

        assertThat(SqlErrors.isRefusal(error)).isEqualTo(refused);
        assertThat(SqlErrors.failure(error) instanceof RetriableException).isEqualTo(retried);
    }

    @Test
    void aFailedConnectionDoesNotShowItsAddress() {
        var error = new SQLException("Cannot parse jdbc:postgresql:shop?password=hunter2", "08001");

        assertThat(SqlErrors.wrongSetting(error))
                .hasMessage("Cannot connect to the database: Cannot parse connection.url");
    }
}
