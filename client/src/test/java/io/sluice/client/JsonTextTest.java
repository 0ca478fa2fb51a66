/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class JsonTextTest {
    private static final String DOCUMENT =
            "{\"a\": [9007199254740993, true, false, null, {}], \"b\": \"\\\"\\n\\u00fc\\/\"}";

    @Test
    void everyKindOfValueIsRead() {
        assertThat(JsonText.parse(DOCUMENT + "\n"))
                .isEqualTo(Map.of(
                        "a",
                        Arrays.asList(new BigDecimal("9007199254740993"), true, false, null, Map.of()),
                        "b",
                        "\"\nü/"));
    }

    @Property(tries = 200)
    void anyStringSurvivesWritingAndReading(@ForAll String text) {
        Map<String, Object> object = Map.of(text, List.of(text, "\"\\"));
        assertThat(JsonText.parse(JsonText.of(object))).isEqualTo(object);
    }

    @Test
    void truncatedAndInvalidDocumentsAreRefused() {
        Stream<String> truncated = IntStream.range(0, DOCUMENT.length()).mapToObj(end -> DOCUMENT.substring(0, end));
        Stream<String> invalid = Stream.of("<html>", "{} {}", "{\"a\": \"\\x\"}", "{\"a\": " + "[".repeat(100_000));
        assertThat(Stream.concat(truncated, invalid))
                .allSatisfy(text ->
                        assertThatThrownBy(() -> JsonText.parse(text)).isInstanceOf(IllegalArgumentException.class));
    }
}
