/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.Json;
import io.sluice.sql.Limits;
import io.sluice.sql.format.RandomRows;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.JsonTrees;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The scanner accepts what Jackson accepts, and reads the same from it. */
class JsonScannerTest {
    private final JsonScanner scanner = new JsonScanner(Limits.DEFAULT);

    private Optional<String> ours(byte[] data) {
        try {
            scanner.start(data, 0);
            String value = scanner.compactValue();
            scanner.end();
            return Optional.of(value);
        } catch (RowException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<JsonNode> jackson(byte[] data) {
        try {
            String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(data)).toString();
            return Optional.of(Json.MAPPER
                            .reader()
                            .without(com.fasterxml.jackson.databind.DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                            .readTree(text))
                    .filter(tree -> !tree.isMissingNode());
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    @Test
    void damagedJsonIsJudgedAsJacksonJudgesIt() {
        RandomRows random = new RandomRows(new Random(Seed.get()));
        int[] verdicts = new int[2];

        for (int i = 0; i < Integer.getInteger("sluice.sql.records", 20_000); i++) {
            List<Field> columns = random.columns(i % 3);
            JsonNode tree = JsonTrees.inTopic(Arrays.asList(random.row(columns, true)), SqlType.struct(columns));
            byte[] data = random.damage((i % 2 == 0 ? tree.toString() : tree.toPrettyString()).getBytes(UTF_8));

            Optional<String> read = ours(data);

            assertThat(read.map(json -> jackson(json.getBytes(UTF_8)).orElseThrow()))
                    .as(new String(data, UTF_8))
                    .isEqualTo(jackson(data));
            verdicts[read.isPresent() ? 1 : 0]++;
        }

        assertThat(Math.min(verdicts[0], verdicts[1])).isGreaterThan(1_000);
    }

    @Test
    void escapesAreResolved() {
        scanner.start("\"a\\u00e9\\uD83D\\uDE00\\n\\/\\\\u0041\\\"\"".getBytes(UTF_8), 0);

        scanner.string();

        assertThat(scanner.text()).isEqualTo("aé\uD83D\uDE00\n/\\u0041\"");
    }

    @Test
    void nestingHasALimit() {
        int most = Limits.DEFAULT.get(Limits.Limit.NESTING);

        assertThat(ours(("[".repeat(most) + "]".repeat(most)).getBytes(UTF_8))).isPresent();
        assertThat(ours(("[".repeat(most + 1) + "]".repeat(most + 1)).getBytes(UTF_8)))
                .isEmpty();
    }
}
