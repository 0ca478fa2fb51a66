/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.LogView.Bound;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.UUID;
import org.apache.kafka.common.message.FetchRequestData;

/**
 * A partition that a client fetches, as it asked last, and what it was told last. Lives as long as its session; used by one fetch
 * at a time.
 */
final class FetchPartition {
    private static final long UNKNOWN = -1;

    /**
     * Which partition: by name up to version 12, by id from 13 on.
     *
     * @param topic a {@code String} or a {@code UUID}
     */
    record Key(Object topic, int partition) implements Comparable<Key> {
        /** Clients choose the keys. An order keeps a hash map fast when many of them have the same hash. */
        @Override
        public int compareTo(Key other) {
            return partition == other.partition
                    ? topic.toString().compareTo(other.topic.toString())
                    : Integer.compare(partition, other.partition);
        }
    }

    final Key key;
    long fetchOffset;
    int maxBytes;
    int currentLeaderEpoch;
    int lastFetchedEpoch;

    /** What the client knows; -1 if it must be told. */
    long sentHighWatermark = UNKNOWN;

    long sentLogStartOffset = UNKNOWN;

    /** Where its records were last read, so that they can be counted once they are sent. */
    PartitionHandle readFrom;

    private MetadataImage image;
    private TopicInfo topic;

    /** The last decision, and the client and ACLs for which it was made. */
    private boolean denied;

    private Access checkedFor;
    private Object checkedVersion;

    /** A name that a client fetches in vain can become the topic of an engine. */
    private boolean checkedInternal;

    /** Where the session's waiter is registered, or null; and for what. */
    private PartitionHandle registeredAt;

    private long registeredOffset;
    private Bound registeredBound;

    FetchPartition(Key key) {
        this.key = key;
    }

    /** What the client asks for now. */
    void ask(FetchRequestData.FetchPartition request) {
        fetchOffset = request.fetchOffset();
        maxBytes = request.partitionMaxBytes();
        if (currentLeaderEpoch != request.currentLeaderEpoch() || lastFetchedEpoch != request.lastFetchedEpoch()) {
            // To be checked anew, even if nothing has happened at the partition.
            registeredOffset = UNKNOWN;
        }
        currentLeaderEpoch = request.currentLeaderEpoch();
        lastFetchedEpoch = request.lastFetchedEpoch();
    }

    boolean byId() {
        return key.topic() instanceof UUID;
    }

    /** The topic in the image, or null. Looked up once an image. */
    @SuppressWarnings("ReferenceEquality") // an image is never changed, only replaced
    TopicInfo topic(MetadataImage newest) {
        if (newest != image) {
            image = newest;
            topic = (byId() ? newest.topic((UUID) key.topic()) : newest.topic((String) key.topic())).orElse(null);
        }
        return topic;
    }

    /** Whether the client lacks READ. A topic with an unknown id is checked as soon as its name is known. */
    boolean isDenied(Access access, MetadataImage newest) {
        boolean internal = topic(newest) != null && topic.internal();
        if (access.isUnrestricted() && !internal) {
            return false;
        }
        Object version = access.version();
        if (!access.equals(checkedFor) || !version.equals(checkedVersion) || internal != checkedInternal) {
            if (byId() && topic == null) {
                return false;
            }
            String name = byId() ? topic.name() : (String) key.topic();
            denied = !access.check("Fetch", Operation.READ, Resource.topic(name));
            checkedFor = access;
            checkedVersion = version;
            checkedInternal = internal;
        }
        return denied;
    }

    // Waiting

    PartitionHandle registeredAt() {
        return registeredAt;
    }

    void registered(PartitionHandle handle, long offset, Bound bound) {
        registeredAt = handle;
        registeredOffset = offset;
        registeredBound = bound;
    }

    void unregistered() {
        registeredAt = null;
    }

    /** Whether nothing can have changed: the waiter is registered for exactly what is asked for, and was not called. */
    boolean isQuiet(Bound bound) {
        return registeredAt != null && registeredOffset == fetchOffset && registeredBound == bound;
    }

    boolean isRegistered(PartitionHandle handle, Bound bound) {
        return handle.equals(registeredAt) && registeredBound == bound;
    }
}
