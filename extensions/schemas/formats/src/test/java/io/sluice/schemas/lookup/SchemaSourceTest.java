/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.lookup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaLimits;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchemaSourceTest {
    /** Version N of the subject imports the given other version, if that is above 0. */
    private static ParsedSchema chain(int version, IntUnaryOperator imported) {
        IntFunction<SchemaSource> source = number -> new SchemaSource(
                SchemaType.AVRO,
                "{\"type\":\"fixed\",\"size\":1,\"name\":\"F" + number + "\"}",
                IntStream.of(imported.applyAsInt(number))
                        .filter(next -> next > 0)
                        .mapToObj(next -> new Reference("F" + next, "s", next))
                        .toList());
        return source.apply(version).parse(reference -> source.apply(reference.version()), SchemaLimits.DEFAULTS, true);
    }

    @Test
    void aSchemaMayHave100IndirectReferences() {
        assertThat(chain(101, number -> number - 1).text()).contains("F101");
        assertThatThrownBy(() -> chain(102, number -> number - 1)).hasMessageContaining(SchemaLimits.REFERENCES);
    }

    @Test
    void aCycleOfReferencesIsInvalid() {
        assertThatThrownBy(() -> chain(1, number -> 3 - number)).hasMessageContaining("cycle");
    }

    @Test
    void aByteOrderMarkCommentsAndCarriageReturnsChangeNothing() {
        var saved = new SchemaSource(
                SchemaType.AVRO, "\uFEFF// a count\r\n{\"type\": /* small */ \"int\"}\r\n// the end\r\n", List.of());

        assertThat(saved.parse(reference -> null, SchemaLimits.DEFAULTS, true).text())
                .isEqualTo("\"int\"");
    }

    @Test
    void theReferencesHaveALimitTogether() {
        var source = new SchemaSource(SchemaType.AVRO, "[]", List.of(new Reference("R", "s", 1)));
        IntFunction<ParsedSchema> importing = size -> source.parse(
                reference -> new SchemaSource(SchemaType.AVRO, "[]" + " ".repeat(size - 2), List.of()),
                SchemaLimits.DEFAULTS,
                true);

        assertThat(importing.apply(6_553_600).text()).isEqualTo("[]");
        assertThatThrownBy(() -> importing.apply(6_553_601)).hasMessageContaining(SchemaLimits.REFERENCES);
    }
}
