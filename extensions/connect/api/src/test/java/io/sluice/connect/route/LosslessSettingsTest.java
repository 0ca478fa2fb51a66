/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LosslessSettingsTest {
    private static Map<String, String> added(String settings) {
        return LosslessSettings.of(Stream.of(("connector.class=" + settings).split(" "))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    @ParameterizedTest
    @CsvSource({
        "io.debezium.connector.postgresql.PostgresConnector, interval.handling.mode, string",
        "PostgresConnector, event.converting.failure.handling.mode, fail",
        "PostgresConnector, decimal.handling.mode, string",
        "PostgresConnector decimal.handling.mode=double, decimal.handling.mode,",
        "PostgresConnector value.converter=AvroConverter, decimal.handling.mode,",
        "PostgresConnector value.converter=JsonConverter, value.converter.replace.null.with.default, false",
        "JdbcSinkConnector value.converter=JsonConverter, value.converter.replace.null.with.default, false",
        "JdbcSinkConnector value.converter=JsonConverter, skipped.operations,",
        "MySqlConnector, skipped.operations, none",
        "MySqlConnector, bigint.unsigned.handling.mode,",
        "MySqlConnector value.converter=JsonConverter, bigint.unsigned.handling.mode, precise",
        "MySqlConnector value.converter=JsonConverter value.converter.schemas.enable=false, decimal.handling.mode, string",
    })
    void aConnectorGetsWhatItsFormatNeedsAndItsUserHasNotSet(String settings, String name, String value) {
        assertThat(added(settings).get(name)).isEqualTo(value);
    }

    @Test
    void theAddedSettingsAreNamed() {
        assertThat(added("MySqlConnector skipped.operations=t"))
                .containsEntry("sluice.defaults", "decimal.handling.mode,enable.time.adjuster");
    }

    @Test
    void otherConnectorsGetNothing() {
        assertThat(added("com.example.PostgresConnector")).isEmpty();
    }
}
