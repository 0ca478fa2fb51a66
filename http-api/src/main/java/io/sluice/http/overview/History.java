/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * The last {@value #SAMPLES} values of many figures, in memory. A figure that does not change takes no array, so idle
 * topics and groups cost little. Thread-safe.
 */
final class History {
    static final int SAMPLES = 120;

    enum Figure {
        RATE,
        BYTES,
        LAG,
        LAG_SECONDS,
        IN_DELIVERY,
        DISK_FREE
    }

    /** Clients choose the names of groups. An order keeps a hash map fast when many of them have the same hash. */
    record SeriesId(Figure figure, String subject) implements Comparable<SeriesId> {
        @Override
        public int compareTo(SeriesId other) {
            return figure == other.figure ? subject.compareTo(other.subject) : figure.compareTo(other.figure);
        }
    }

    /** The values of the samples from {@code first} to {@code last}. NaN is a gap. */
    private static final class Series {
        private final long first;
        private long last;
        private final float constant;
        private float[] ring;

        Series(long sample, float value) {
            first = sample;
            last = sample;
            constant = value;
        }

        void add(long sample, float value) {
            if (ring == null && (value != constant || sample != last + 1)) {
                ring = new float[SAMPLES];
                Arrays.fill(ring, constant);
            }
            for (long next = last + 1; ring != null && next <= sample; next++) {
                ring[(int) (next % SAMPLES)] = next == sample ? value : Float.NaN;
            }
            last = sample;
        }

        Float at(long sample) {
            float value = ring == null ? constant : ring[(int) (sample % SAMPLES)];
            return sample < first || sample > last || Float.isNaN(value) ? null : value;
        }
    }

    private final int seriesMax;
    private final long[] times = new long[SAMPLES];
    private final Map<SeriesId, Series> series = new HashMap<>();
    private long samples;
    private int omitted;

    History(int seriesMax) {
        this.seriesMax = seriesMax;
    }

    /** @param values those that are known. At the limit, the first of them are kept */
    synchronized void add(long timeMs, Map<SeriesId, Double> values) {
        long sample = samples++;
        times[(int) (sample % SAMPLES)] = timeMs;
        series.values().removeIf(old -> old.last <= sample - SAMPLES);
        omitted = 0;
        values.forEach((key, value) -> {
            Series known = series.get(key);
            if (known != null) {
                known.add(sample, value.floatValue());
            } else if (series.size() < seriesMax) {
                series.put(key, new Series(sample, value.floatValue()));
            } else {
                omitted++;
            }
        });
    }

    /** No sample is added while the reader runs, so its times and values belong together. */
    synchronized <T> T read(Supplier<T> reader) {
        return reader.get();
    }

    /** The oldest first. */
    synchronized List<Long> times() {
        return kept().mapToObj(sample -> times[(int) (sample % SAMPLES)]).toList();
    }

    /** One for each of the {@link #times}; null where it is unknown. */
    synchronized List<Float> values(Figure figure, String subject) {
        Series known = series.get(new SeriesId(figure, subject));
        return kept().mapToObj(sample -> known == null ? null : known.at(sample))
                .toList();
    }

    /** Like {@link #values}, but null if none of them is above 0. */
    List<Float> trend(Figure figure, String subject) {
        List<Float> values = values(figure, subject);
        return values.stream().anyMatch(value -> value != null && value > 0) ? values : null;
    }

    private LongStream kept() {
        return LongStream.range(Math.max(0, samples - SAMPLES), samples);
    }

    synchronized int size() {
        return series.size();
    }

    /** The figures of the last sample for which there was no room. */
    synchronized int omitted() {
        return omitted;
    }
}
