/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * {@code COUNT_DISTINCT} of a stream, by the algorithm "k minimum values". The state has the smallest hashes, eight
 * bytes each and in ascending order. Until it is full, their number is the count. Then the largest of them says how
 * densely the hashes lie, with a standard error of 1 / sqrt(k), or 2 %.
 */
record DistinctEstimate(Input input) implements StreamAccumulator {
    private static final int HASHES = 2_500;

    @Override
    public SqlType resultType() {
        return SqlType.BIGINT;
    }

    @Override
    public SqlType stateType() {
        return SqlType.BYTES;
    }

    @Override
    public Object initial() {
        return ByteBuffer.allocate(0);
    }

    @Override
    public Object add(Object state, Evaluation row) {
        Object value = input.value(row);
        if (value == null) {
            return state;
        }
        long hash = hash(value);
        int low = 0;
        int high = count(state);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (hash == get(state, middle)) {
                return state;
            }
            if (hash < get(state, middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low == HASHES ? state : insert(state, low * Long.BYTES, hash);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        if (count(earlier) == 0) {
            return later;
        }
        long[] hashes = LongStream.concat(all(earlier), all(later))
                .sorted()
                .distinct()
                .limit(HASHES)
                .toArray();
        ByteBuffer merged = ByteBuffer.allocate(hashes.length * Long.BYTES);
        merged.asLongBuffer().put(hashes);
        return merged;
    }

    @Override
    public Object result(Object state) {
        if (count(state) < HASHES) {
            return (long) count(state);
        }
        double covered = get(state, HASHES - 1) / 0x1p64 + 0.5;
        return Math.max(HASHES, Math.round((HASHES - 1) / covered));
    }

    private static ByteBuffer insert(Object state, int offset, long hash) {
        byte[] before = Values.bytes(state);
        byte[] after = Arrays.copyOf(before, Math.min(count(state) + 1, HASHES) * Long.BYTES);
        System.arraycopy(before, offset, after, offset + Long.BYTES, after.length - offset - Long.BYTES);
        return ByteBuffer.wrap(after).putLong(offset, hash);
    }

    private static int count(Object state) {
        return ((ByteBuffer) state).capacity() / Long.BYTES;
    }

    private static long get(Object state, int index) {
        return ((ByteBuffer) state).getLong(index * Long.BYTES);
    }

    private static LongStream all(Object state) {
        return IntStream.range(0, count(state)).mapToLong(index -> get(state, index));
    }

    /** Hashes are stored, so no release may change them. Java's have only 32 bits, and "Aa" has that of "BB". */
    private static long hash(Object value) {
        if (value instanceof Integer || value instanceof Long) {
            return mix(((Number) value).longValue());
        }
        long hash = 1;
        if (value instanceof List<?> elements) {
            for (Object element : elements) {
                hash = mix(hash) + hash(element);
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += mix(mix(hash(entry.getKey())) + hash(entry.getValue()));
            }
        } else if (value instanceof ByteBuffer) {
            for (byte next : Values.bytes(value)) {
                hash = mix(hash) + next;
            }
        } else if (value instanceof Double number) {
            hash = Double.doubleToLongBits(number);
        } else if (value != null) {
            String text = value.toString();
            for (int i = 0; i < text.length(); i++) {
                hash = mix(hash) + text.charAt(i);
            }
        } else {
            hash = 0x6A09E667F3BCC908L;
        }
        return mix(hash);
    }

    /** A step of SplitMix64, which maps different numbers to different ones. */
    private static long mix(long number) {
        long bits = number + 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
