/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Notices that an export has newer records first. In the copy, the oldest value of a key would then be its last. */
final class OffsetOrder {
    private record Source(String topic, Integer partition) {}

    private final Map<Source, Long> offsets = new HashMap<>();
    private boolean warned;

    /** A warning for the first record whose offset is below the previous one of its partition. */
    Optional<String> check(NewRecord record) {
        if (warned || record.offset() == null || record.partition() == null) {
            return Optional.empty();
        }
        Long previous = offsets.put(new Source(record.topic(), record.partition()), record.offset());
        warned = previous != null && previous > record.offset();
        return warned
                ? Optional.of("offset " + record.offset() + " follows offset " + previous + " of partition "
                        + record.partition() + "; records are written in the order of their lines, so a key may end"
                        + " with an older value")
                : Optional.empty();
    }
}
