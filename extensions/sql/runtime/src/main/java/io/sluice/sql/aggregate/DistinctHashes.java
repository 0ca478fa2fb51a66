/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * {@code COUNT_DISTINCT} and {@code APPROX_COUNT_DISTINCT} of a stream. The state has the hashes of the values, eight bytes
 * each and in ascending order. An estimate keeps only the 2,500 smallest, by the algorithm "k minimum values": the largest of
 * them says how densely the hashes lie, with a standard error of 1 / sqrt(k), or 2 %. So a state with all hashes has one more
 * byte at its end once it has that many. Stored groups of {@code COUNT_DISTINCT} may be estimates already.
 */
record DistinctHashes(Input input, boolean estimates) implements StreamAccumulator {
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
        boolean keepsAll = !estimates && isComplete(state);
        if (!keepsAll && low >= HASHES) {
            return state;
        } else if (!keepsAll && !estimates) {
            row.problems()
                    .warning(
                            input.function(),
                            "This stored group is an estimate. Create the query again for an exact count");
        }
        ByteBuffer after = allocate(count(state) + 1, keepsAll, row);
        int offset = low * Long.BYTES;
        return after.put(0, Values.bytes(state), 0, offset)
                .putLong(offset, hash)
                .put(offset + Long.BYTES, Values.bytes(state), offset, (count(after) - low - 1) * Long.BYTES);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        if (count(earlier) == 0) {
            return later;
        }
        long[] hashes =
                LongStream.concat(all(earlier), all(later)).sorted().distinct().toArray();
        ByteBuffer merged = allocate(hashes.length, !estimates && isComplete(earlier) && isComplete(later), evaluation);
        merged.asLongBuffer().put(hashes, 0, count(merged));
        return merged;
    }

    @Override
    public Object result(Object state) {
        if (isComplete(state)) {
            return (long) count(state);
        }
        double covered = get(state, HASHES - 1) / 0x1p64 + 0.5;
        return Math.max(HASHES, Math.round((HASHES - 1) / covered));
    }

    private ByteBuffer allocate(int hashes, boolean keepsAll, Evaluation row) {
        int bytes = keepsAll && hashes >= HASHES ? hashes * Long.BYTES + 1 : Math.min(hashes, HASHES) * Long.BYTES;
        input.requireSize(bytes, row);
        return ByteBuffer.allocate(bytes);
    }

    private static boolean isComplete(Object state) {
        return ((ByteBuffer) state).capacity() != HASHES * Long.BYTES;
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
