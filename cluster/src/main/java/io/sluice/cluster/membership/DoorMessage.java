/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.SluiceSerializable;
import io.sluice.cluster.membership.VoterView.Source;
import io.sluice.cluster.metadata.ByteReader;
import io.sluice.cluster.metadata.ByteWriter;
import io.sluice.cluster.metadata.MetadataFormatException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/**
 * What a node that wants to get into a cluster and those that it asks say to each other. Their binary form, by manifest, with the field types
 * of the metadata's records:
 *
 * <pre>
 *   K1 Knock    i32 from, string host, i32 port, string? clusterId, list of i32 voters | rest, i8 member
 *   K2 Opened   i32 from, string host, i32 port | view, i64 uid
 *   K3 Waits    i32 from, string host, i32 port, i32 supports | view
 *   K4 Refused  i32 from, string why
 *
 *   view        string? clusterId, list of i32 voters, rest
 *   rest        i32 version, i8 stored, i8 hearsAll, i8 hasMetadata
 * </pre>
 *
 * <p>Builds before metadata level 11 neither write nor read what follows the bar.
 */
public sealed interface DoorMessage extends ClusterDoor.Command, SluiceSerializable {
    /** Every manifest that {@link #decode} knows. */
    Set<String> MANIFESTS = Set.of("K1", "K2", "K3", "K4");

    /** The sender's broker. */
    int from();

    /**
     * A node would like to get in.
     *
     * @param host where the sender is
     * @param member whether the sender is in a cluster without a majority, and only asks whether there is another
     */
    record Knock(int from, String host, int port, VoterView view, boolean member) implements DoorMessage {}

    /**
     * The sender is in a cluster: join it there.
     *
     * @param uid of the sender's actor system; 0 from an older build
     */
    record Opened(int from, String host, int port, VoterView view, long uid) implements DoorMessage {}

    /**
     * The asker is to wait.
     *
     * @param supports the voter that may begin the cluster as far as the sender is concerned; {@link #NOBODY} if it has not decided, {@link #A_CLUSTER} if
     *     there is one, which the asker will get into later or be refused by
     */
    record Waits(int from, String host, int port, int supports, VoterView view) implements DoorMessage {
        static final int NOBODY = -1;
        static final int A_CLUSTER = -2;
    }

    /** The sender's cluster is none for the asker. */
    record Refused(int from, String why) implements DoorMessage {}

    static String manifest(DoorMessage message) {
        if (message instanceof Knock) {
            return "K1";
        } else if (message instanceof Opened) {
            return "K2";
        }
        return message instanceof Waits ? "K3" : "K4";
    }

    static byte[] encode(DoorMessage message) {
        ByteWriter out = new ByteWriter().i32(message.from());
        if (message instanceof Knock knock) {
            write(out.string(knock.host()).i32(knock.port()), knock.view()).i8(knock.member() ? 1 : 0);
        } else if (message instanceof Opened opened) {
            write(out.string(opened.host()).i32(opened.port()), opened.view()).i64(opened.uid());
        } else if (message instanceof Waits waits) {
            write(out.string(waits.host()).i32(waits.port()).i32(waits.supports()), waits.view());
        } else if (message instanceof Refused refused) {
            out.string(refused.why());
        }
        return out.toBytes();
    }

    /** @throws IllegalArgumentException if the bytes are no such message */
    static DoorMessage decode(String manifest, byte[] bytes) {
        try {
            ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
            int from = in.i32();
            return switch (manifest) {
                case "K1" -> new Knock(from, in.string(), in.i32(), readView(in), in.hasRemaining() && in.i8() != 0);
                case "K2" ->
                    new Opened(from, in.string(), in.i32(), readOptionalView(in), in.hasRemaining() ? in.i64() : 0);
                case "K3" -> new Waits(from, in.string(), in.i32(), in.i32(), readOptionalView(in));
                case "K4" -> new Refused(from, in.string());
                default -> throw new IllegalArgumentException("unknown manifest " + manifest);
            };
        } catch (BufferUnderflowException | MetadataFormatException torn) {
            throw new IllegalArgumentException("invalid message " + manifest + " of " + bytes.length + " bytes", torn);
        }
    }

    private static ByteWriter write(ByteWriter out, VoterView view) {
        return out.string(view.clusterId())
                .i32List(view.ids())
                .i32(view.version())
                .i8(view.isStored() ? 1 : 0)
                .i8(view.hearsAll() ? 1 : 0)
                .i8(view.hasMetadata() ? 1 : 0);
    }

    private static VoterView readOptionalView(ByteReader in) {
        return in.hasRemaining() ? readView(in) : VoterView.ofOlderBuild(null, List.of());
    }

    private static VoterView readView(ByteReader in) {
        String clusterId = in.string();
        List<Integer> ids = in.i32List();
        VoterView view = in.hasRemaining()
                ? new VoterView(
                        clusterId,
                        ids,
                        in.i32(),
                        in.i8() != 0 ? Source.STORED : Source.FLAG,
                        in.i8() != 0,
                        in.i8() != 0)
                : VoterView.ofOlderBuild(clusterId, ids);
        if (ids.isEmpty() ? view.isStored() : Set.copyOf(ids).size() < ids.size()) {
            throw new IllegalArgumentException("not a valid set of voters: " + ids);
        }
        return view;
    }
}
