/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.schemas.lookup.SchemaType;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryCallsTest {
    @AutoClose
    private final FakeRegistry registry = new FakeRegistry();

    @Test
    void aRecordWaitsForARegistryThatIsBrieflyAway() throws IOException {
        byte[] record = registry.record(SchemaType.AVRO, "'int'", "7");
        registry.errors.addAll(List.of(50003, 42901));

        assertThat(registry.converter().toConnectData("t", record).value()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"50003, false", "40101, false", "40301, true", "40403, true"})
    void onlyTheFaultOfARecordMakesADeadLetter(int code, boolean tolerated) {
        registry.errors.add(code);

        assertThatThrownBy(() -> registry.converter("retry.timeout.ms", "0").toConnectData("t", new byte[6]))
                .isInstanceOf(tolerated ? DataException.class : TaskFailure.class);
    }

    @Test
    void anIncompatibleSchemaNamesTheRemedy() {
        registry.errors.add(40901);

        assertThatThrownBy(() -> registry.converter().fromConnectData("t", null, 1))
                .hasNoCause()
                .hasMessageContaining("sluice schemas configure t-value --compatibility NONE");
    }

    @Test
    void theCacheOfASourceKeepsTheLatestSchemas() {
        Converter converter = registry.converter("schemas.cache.size", "2");

        Stream.of("a", "b", "a", "c", "a", "b").forEach(topic -> converter.fromConnectData(topic, null, 1));

        assertThat(registry.schemas).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"topic, t-value", "record, shop.Row", "topic-record, t-shop.Row"})
    void theConnectorRegistersUnderTheSubjectOfItsStrategy(String strategy, String subject) {
        Schema row = SchemaBuilder.struct().name("shop.Row").build();

        registry.converter("subject.name.strategy", strategy).fromConnectData("t", row, new Struct(row));

        assertThat(registry.requests.get(0))
                .matches("/subjects/" + subject + "/versions Bearer sluice\\.\\w{64}\\.connect\\.ann");
    }

    @ParameterizedTest
    @CsvSource({", null", "a:b, Basic YTpi"})
    void anotherRegistryNeverGetsTheConnectorsToken(String login, String header) {
        try (FakeRegistry other = new FakeRegistry()) {
            registry.converter("schema.registry.url", other.url(), "basic.auth.user.info", login)
                    .fromConnectData("t", null, 1);

            assertThat(other.requests).isNotEmpty().allMatch(request -> request.endsWith(header));
            assertThat(registry.requests).isEmpty();
        }
    }
}
