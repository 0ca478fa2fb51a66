/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import io.sluice.actors.subscription.PartitionName;
import io.sluice.log.batch.Record;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/**
 * Where a dead letter says that its record is. Whoever may write the dead-letter topic can forge this.
 *
 * @param redrives how often the record had been sent back before
 */
record DeadLetter(Record copy, PartitionName source, long offset, int redrives) {
    private static final String HEADERS = "__dlq.errors.";

    /** Empty if the record is no dead letter of the group. */
    static Optional<DeadLetter> of(Record letter, String group) {
        String partition = header(letter, "partition");
        String offset = header(letter, "offset");
        String redrives = header(letter, "redrive.count");
        return header(letter, "group").equals(group)
                        && partition.matches("\\d{1,9}")
                        && offset.matches("\\d{1,18}")
                        && redrives.matches("\\d{0,9}")
                ? Optional.of(new DeadLetter(
                        letter,
                        new PartitionName(header(letter, "topic"), Integer.parseInt(partition)),
                        Long.parseLong(offset),
                        Integer.parseInt("0" + redrives)))
                : Optional.empty();
    }

    /** A topic that was created again has other records at the same offsets. */
    boolean mayBeOf(Record original) {
        return (copy.key() == null && copy.value() == null)
                || (Objects.equals(copy.key(), original.key()) && Objects.equals(copy.value(), original.value()));
    }

    private static String header(Record letter, String name) {
        return letter.headers().stream()
                .filter(header -> header.key().equals(HEADERS + name) && header.value() != null)
                .map(header -> StandardCharsets.UTF_8
                        .decode(header.value().duplicate())
                        .toString())
                .findFirst()
                .orElse("");
    }
}
