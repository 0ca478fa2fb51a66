/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.SluiceSerializable;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/**
 * What a node that wants to get into a cluster and those that it asks say to each other. Their binary form, by manifest, with the field types
 * of the metadata's records:
 *
 * <pre>
 *   K1 Knock    i32 from, string host, i32 port, view, i8 member, i16 baseline
 *   K2 Opened   i32 from, string host, i32 port, view, i64 uid, i16 baseline
 *   K3 Waits    i32 from, string host, i32 port, i32 supports, view, i16 baseline
 *   K4 Refused  i32 from, string why
 *
 *   view        string? clusterId, list of i32 voters, i32 version, i8 stored, i8 hearsAll, i8 hasMetadata
 * </pre>
 *
 * <p>Every version reads the sender's address and a refusal, so a node below the {@link MetadataLevels#BASELINE} can be
 * told why it stays out.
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
     * @param uid of the sender's actor system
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
            return out.string(refused.why()).toBytes();
        }
        return out.i16(MetadataLevels.BASELINE).toBytes();
    }

    /** @throws IllegalArgumentException if the bytes are no such message */
    static ClusterDoor.Command decode(String manifest, byte[] bytes) {
        if (!MANIFESTS.contains(manifest)) {
            throw new IllegalArgumentException("unknown manifest " + manifest);
        }
        try {
            ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
            int from = in.i32();
            return manifest.equals("K4")
                    ? new Refused(from, in.string())
                    : read(manifest, from, in.string(), in.i32(), in);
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

    private static ClusterDoor.Command read(String manifest, int from, String host, int port, ByteReader in) {
        var outdated = new ClusterDoor.Outdated(from, host, port, manifest.equals("K2"));
        try {
            DoorMessage message = switch (manifest) {
                case "K1" -> new Knock(from, host, port, readView(in), in.i8() != 0);
                case "K2" -> new Opened(from, host, port, readView(in), in.i64());
                default -> new Waits(from, host, port, in.i32(), readView(in));
            };
            return in.i16() < MetadataLevels.BASELINE ? outdated : message;
        } catch (BufferUnderflowException withoutBaseline) {
            return outdated;
        }
    }

    private static VoterView readView(ByteReader in) {
        String clusterId = in.string();
        List<Integer> ids = in.i32List();
        VoterView view = new VoterView(clusterId, ids, in.i32(), in.i8() != 0, in.i8() != 0, in.i8() != 0);
        if (ids.isEmpty() ? view.isStored() : Set.copyOf(ids).size() < ids.size()) {
            throw new IllegalArgumentException("not a valid set of voters: " + ids);
        }
        return view;
    }
}
