/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import java.util.Arrays;
import org.apache.kafka.common.utils.Utils;

/** A store's key in a hash map. With the hash of Kafka's {@code Bytes}, about eight neighbouring numbers would collide. */
final class CacheKey implements Comparable<CacheKey> {
    final byte[] bytes;
    private final int hash;

    CacheKey(byte[] bytes) {
        this.bytes = bytes;
        hash = Utils.murmur2(bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CacheKey key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** It keeps a map fast even if somebody chooses keys that collide. */
    @Override
    public int compareTo(CacheKey other) {
        return Arrays.compare(bytes, other.bytes);
    }
}
