/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.subscription.PartitionName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * What a worker has decided about records of one partition. Frames and request bodies write it in the same way: {@code "accept": [[10, 14]], "release": [[15, 15]]}.
 *
 * @param ranges ascending, without overlap
 */
public record Ack(PartitionName partition, List<Acknowledgement> ranges) {
    /** The names of the lists of ranges. */
    public static final Map<String, Acknowledgement.Type> OUTCOMES = Map.of(
            "accept",
            Acknowledgement.Type.ACCEPT,
            "release",
            Acknowledgement.Type.RELEASE,
            "reject",
            Acknowledgement.Type.REJECT,
            "renew",
            Acknowledgement.Type.RENEW,
            "unused",
            Acknowledgement.Type.UNUSED,
            "abandon",
            Acknowledgement.Type.ABANDON);

    static final int MAX_RANGES = 1000;

    /** Sorts the ranges, and throws an {@link IllegalArgumentException} with a message for the client if they are invalid. */
    public Ack {
        if (ranges.isEmpty() || ranges.size() > MAX_RANGES) {
            throw new IllegalArgumentException("the lists of an acknowledgement must have 1 to " + MAX_RANGES
                    + " ranges together, not " + ranges.size());
        }
        ranges = ranges.stream()
                .sorted(Comparator.comparingLong(Acknowledgement::first))
                .toList();
        long previous = -1;
        for (Acknowledgement range : ranges) {
            if (range.first() <= previous || range.last() < range.first() || range.last() == Long.MAX_VALUE) {
                throw new IllegalArgumentException(
                        "the range [" + range.first() + ", " + range.last() + "] is invalid or overlaps another");
            }
            previous = range.last();
        }
    }

    /** Gives the released records a delay. Throws an {@link IllegalArgumentException} if there are none. */
    public Ack withDelay(long delayMs) {
        if (ranges.stream().noneMatch(range -> range.type() == Acknowledgement.Type.RELEASE)) {
            throw new IllegalArgumentException("a delay needs a range in release");
        }
        return new Ack(
                partition,
                ranges.stream()
                        .map(range -> range.type() == Acknowledgement.Type.RELEASE
                                ? new Acknowledgement(range.first(), range.last(), range.type(), delayMs)
                                : range)
                        .toList());
    }
}
