/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.actors.replication.ReplicaKey;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reader needs the records of a partition from an offset on.
 *
 * @param reader its kind and name, as a message shows them
 */
public record Need(ReplicaKey partition, long offset, String reader) {
    /** The lowest need of each partition. */
    public static Map<ReplicaKey, Need> lowest(Stream<Need> all) {
        return all.collect(Collectors.toMap(
                Need::partition, need -> need, (one, other) -> one.offset <= other.offset ? one : other));
    }
}
