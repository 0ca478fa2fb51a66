/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The internal topics that a node knows: those of groups and transactions, and one for each of its services. */
public record InternalTopics(List<InternalTopic> all) {
    public static InternalTopics with(List<InternalTopic> ofServices) {
        return new InternalTopics(Stream.concat(
                        Stream.of(InternalTopic.CONSUMER_OFFSETS, InternalTopic.TRANSACTION_STATE), ofServices.stream())
                .toList());
    }

    public Optional<InternalTopic> named(String name) {
        return all.stream().filter(one -> one.topic().equals(name)).findFirst();
    }

    /** The one of that name, if the cluster uses it at its current metadata level. */
    public Optional<InternalTopic> inUse(String name, MetadataImage image) {
        return named(name).filter(one -> one.isInUse(image));
    }
}
