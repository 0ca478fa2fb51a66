/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.syntax.Node;
import io.sluice.testing.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state of a row is its number as text, and merging joins texts. So a result lists its frame. */
class FramesTest {
    private final KeyValueStore<Bytes, byte[]> store =
            Stores.inMemoryKeyValueStore("frames").get();
    private long merges;

    private Optional<String> add(boolean isRange, long length, String state, long time) {
        Frames frames =
                new Frames(store, new byte[] {1}, new Node.Over(isRange, OptionalLong.of(length)), (earlier, later) -> {
                    merges++;
                    return (new String(earlier, UTF_8) + new String(later, UTF_8)).getBytes(UTF_8);
                });
        return frames.add(state.getBytes(UTF_8), time).map(bytes -> new String(bytes, UTF_8));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 30})
    void aRowGetsItsWholeRangeOrNothing(int length) {
        Random random = new Random(Seed.get());
        List<Long> times = new ArrayList<>();
        long newest = 0;
        for (int row = 0; row < 1_000; row++) {
            long time = Math.max(
                    0, newest + (random.nextInt(4) == 0 ? -random.nextInt(3 * length + 2) : random.nextInt(4)));
            newest = Math.max(newest, time);
            times.add(time);
            String frame = IntStream.rangeClosed(0, row)
                    .boxed()
                    .filter(other -> times.get(other) >= time - length && times.get(other) <= time)
                    .sorted(Comparator.comparing(times::get))
                    .map(other -> other + " ")
                    .collect(Collectors.joining());

            Optional<String> result = add(true, length, row + " ", time);

            if (result.isPresent() || time >= newest - length) {
                assertThat(result).as("row %d", row).contains(frame);
            }
        }
        long kept = newest - 2L * length;
        assertThat(store.approximateNumEntries())
                .isEqualTo(1 + times.stream().filter(time -> time >= kept).count());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100, 1_000})
    void theMergesForARowDoNotGrowWithItsFrame(int length) {
        for (int row = 0; row < 3_000; row++) {
            assertThat(add(false, length, "x", 0)).contains("x".repeat(Math.min(row, length) + 1));
        }

        assertThat(merges).isLessThanOrEqualTo(3 * 3_000);
    }
}
