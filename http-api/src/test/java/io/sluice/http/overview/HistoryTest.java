/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.http.overview.History.Figure;
import io.sluice.http.overview.History.SeriesId;
import io.sluice.testing.Seed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static SeriesId lag(String group) {
        return new SeriesId(Figure.LAG, group);
    }

    @Test
    void itEqualsAPlainListOfTheLastSamples() {
        Random random = new Random(Seed.get());
        History history = new History(100);
        List<Map<SeriesId, Double>> samples = new ArrayList<>();
        // constant, changing, with gaps, constant with gaps, and absent for longer than the history
        List<IntFunction<Double>> shapes = List.of(
                i -> 7.0,
                i -> (double) random.nextInt(3),
                i -> random.nextBoolean() ? null : Double.valueOf(i),
                i -> i % 50 == 49 ? null : Double.valueOf(3),
                i -> i % 300 < 20 ? Double.valueOf(1) : null);
        for (int i = 0; i < 700; i++) {
            Map<SeriesId, Double> sample = new HashMap<>();
            for (int shape = 0; shape < shapes.size(); shape++) {
                sample.put(lag("g" + shape), shapes.get(shape).apply(i));
            }
            sample.values().removeIf(Objects::isNull);
            samples.add(sample);
            history.add(i, sample);

            List<Map<SeriesId, Double>> kept =
                    samples.subList(Math.max(0, samples.size() - History.SAMPLES), samples.size());
            assertThat(history.times()).hasSameSizeAs(kept).endsWith((long) i);
            for (int shape = 0; shape < shapes.size(); shape++) {
                SeriesId key = lag("g" + shape);
                assertThat(history.values(Figure.LAG, key.subject()))
                        .as("%s after sample %d", key, i)
                        .isEqualTo(kept.stream()
                                .map(all -> all.containsKey(key) ? all.get(key).floatValue() : null)
                                .toList());
            }
        }
    }

    @Test
    void atItsLimitItCountsWhatItOmitsUntilOldFiguresExpire() {
        History history = new History(1);
        history.add(0, Map.of(lag("deleted"), 1.0));

        IntStream.range(1, History.SAMPLES).forEach(i -> history.add(i, Map.of(lag("new"), 2.0)));
        assertThat(history.omitted()).isOne();
        assertThat(history.trend(Figure.LAG, "new")).isNull();

        history.add(History.SAMPLES, Map.of(lag("new"), 2.0));
        assertThat(history.omitted()).isZero();
        assertThat(history.trend(Figure.LAG, "new")).endsWith(2.0f);
    }
}
