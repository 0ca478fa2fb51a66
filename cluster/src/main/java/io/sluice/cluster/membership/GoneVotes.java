/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.SluiceSerializable;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whom the sender sees no more; replaces what it said before. It also spreads changed voters, which needs no leader. Its binary form, manifest V1:
 *
 * <pre>
 *   i32 from, i32 count, then each: i32 broker, i64 uid
 *   only after the voters have changed: i32 version, list of i32 voters, i32 heardVersion
 * </pre>
 *
 * @param voters that the sender has stored; empty at version 0
 * @param heardVersion the version that the sender has last heard from the receiver
 */
public record GoneVotes(int from, Set<Process> gone, Optional<ReplicaSet> voters, int heardVersion)
        implements SluiceSerializable {
    public static final String MANIFEST = "V1";

    /**
     * One run of a broker.
     *
     * @param uid of its actor system
     */
    public record Process(int broker, long uid) {}

    /** The votes of a node that has the founding voters. */
    static GoneVotes first(int from, Set<Process> gone) {
        return new GoneVotes(from, gone, Optional.empty(), 0);
    }

    int version() {
        return voters.map(ReplicaSet::version).orElse(0);
    }

    public static byte[] encode(GoneVotes votes) {
        ByteWriter out = new ByteWriter().i32(votes.from());
        out.list(
                List.copyOf(votes.gone()),
                (each, process) -> each.i32(process.broker()).i64(process.uid()));
        votes.voters()
                .ifPresent(set -> out.i32(set.version()).i32List(set.voters()).i32(votes.heardVersion()));
        return out.toBytes();
    }

    /** @throws IllegalArgumentException if the bytes are no such message */
    public static GoneVotes decode(byte[] bytes) {
        try {
            ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
            int from = in.i32();
            Set<Process> gone = Set.copyOf(in.list(each -> new Process(each.i32(), each.i64())));
            return in.hasRemaining()
                    ? new GoneVotes(from, gone, Optional.of(new ReplicaSet(in.i32(), in.i32List())), in.i32())
                    : first(from, gone);
        } catch (BufferUnderflowException | MetadataFormatException torn) {
            throw new IllegalArgumentException("incomplete votes of " + bytes.length + " bytes", torn);
        }
    }
}
