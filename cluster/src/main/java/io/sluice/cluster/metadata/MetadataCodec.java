/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.security.acl.Acl;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import io.sluice.security.quota.QuotaType;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.Logouts;
import io.sluice.security.user.ScramCredential;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary form of a {@link MetadataRecord}, the value of one log record:
 *
 * <pre>
 *   0      2         3
 *   +------+---------+----------------------------+
 *   | type | version | fields, by type            |
 *   +------+---------+----------------------------+
 *
 *   1 ClusterCreated        string clusterId, i32 placementGroups
 *   2 BrokerRegistered      i32 id, string host, i32 port, string? rack, i64 epoch, uuid directoryId,
 *                           from version 1 on i16 minLevel, i16 maxLevel (before: 1, 1),
 *                           from version 2 on list of endpoint (before: none)
 *   3 PlacementGroupsSet    list of (list of i32)
 *   4 TopicCreated          uuid id, string name, i8 internal, partitions, map configs
 *   5 PartitionsAdded       uuid topicId, partitions
 *   6 TopicDeleted          uuid topicId
 *   7 ConfigSet             i8 resource type (0 topic, 1 broker, 2 group), string name, map configs
 *   8 ProducerIdsAllocated  i64 next
 *   9 FeatureLevelSet       string feature, i16 level
 *  10 PartitionsChanged     uuid topicId, i32 count, then each: changed partition,
 *                           from version 1 on list of i32 before
 *  11 BrokerUnregistered    i32 id
 *  12 AclAdded              {@link Acl}
 *  13 AclRemoved            {@link Acl}
 *  14 UserSet               string user, list of {@link ScramCredential}
 *  15 ClientQuotaSet        string? user, string? clientId, string? ip, string key, f64 value (0: removed)
 *  16 ClusterSecretSet      bytes permanent, bytes current, bytes previous
 *  17 KafkaGroupPlacement   no fields
 *  18 LogoutsSet            string principal type, string principal name, {@link Logouts} (no sessions and 0: removed)
 *  19 TierStoreSet          uuid id
 *  20 TierEnabled           uuid topicId, i32 generation
 *  21 TierEnded             uuid topicId, i32 generation
 *  22 TierForgotten         uuid topicId, i32 generation
 *  23 RestoringSet          i8 restoring
 *  24 VotersSet             i32 version, list of i32 voters
 *  25 SubjectRevoked        {@link SubjectId}, i64 sequence, i64 atMs
 *  26 RevocationsExpired    i64 sequence
 *
 *   string      i32 length in bytes (-1: null, where ? stands), UTF-8
 *   bytes       i32 length, then the bytes
 *   uuid        i64, i64
 *   list        i32 count, then the elements
 *   map         i32 count, then string key, string value each; sorted by key
 *   endpoint    string listener, string host, i32 port
 *   partitions  i32 count, then each: i32 partition, i32 group, list of i32 replicas (as they are made: version 0 of the replica set)
 *   changed partition  i32 partition, i32 group, list of i32 replicas, i32 version, list of i32 leaving,
 *                      i8 is reassigned; if so list of i32 from, list of i32 to
 * </pre>
 *
 * <p>All numbers are big-endian. A type or version that this program does not know is refused: metadata that can't be understood can't be
 * skipped.
 */
public final class MetadataCodec {
    private enum Type {
        CLUSTER_CREATED(1),
        BROKER_REGISTERED(2, 2),
        PLACEMENT_GROUPS_SET(3),
        TOPIC_CREATED(4),
        PARTITIONS_ADDED(5),
        TOPIC_DELETED(6),
        CONFIG_SET(7),
        PRODUCER_IDS_ALLOCATED(8),
        FEATURE_LEVEL_SET(9),
        PARTITIONS_CHANGED(10, 1),
        BROKER_UNREGISTERED(11),
        ACL_ADDED(12),
        ACL_REMOVED(13),
        USER_SET(14),
        CLIENT_QUOTA_SET(15),
        CLUSTER_SECRET_SET(16),
        KAFKA_GROUP_PLACEMENT(17),
        LOGOUTS_SET(18),
        TIER_STORE_SET(19),
        TIER_ENABLED(20),
        TIER_ENDED(21),
        TIER_FORGOTTEN(22),
        RESTORING_SET(23),
        VOTERS_SET(24),
        SUBJECT_REVOKED(25),
        REVOCATIONS_EXPIRED(26);

        final short number;

        /** Newest that is known. It is written, but where a record says otherwise. */
        final byte version;

        Type(int number) {
            this(number, 0);
        }

        Type(int number, int version) {
            this.number = (short) number;
            this.version = (byte) version;
        }

        static Type of(short number) {
            for (Type type : values()) {
                if (type.number == number) {
                    return type;
                }
            }
            throw new MetadataFormatException(
                    "metadata record type " + number + " is not supported by this release: start a newer one");
        }
    }

    private MetadataCodec() {}

    public static byte[] encode(MetadataRecord record) {
        ByteWriter out = new ByteWriter();
        if (record instanceof MetadataRecord.ClusterCreated created) {
            begin(out, Type.CLUSTER_CREATED).string(created.clusterId()).i32(created.placementGroups());
        } else if (record instanceof MetadataRecord.BrokerRegistered broker) {
            begin(out, Type.BROKER_REGISTERED)
                    .i32(broker.id())
                    .string(broker.host())
                    .i32(broker.port())
                    .string(broker.rack())
                    .i64(broker.epoch())
                    .uuid(broker.directoryId())
                    .i16(broker.levels().min())
                    .i16(broker.levels().max())
                    .list(broker.endpoints(), MetadataCodec::endpoint);
        } else if (record instanceof MetadataRecord.PlacementGroupsSet set) {
            begin(out, Type.PLACEMENT_GROUPS_SET).i32(set.groups().size());
            set.groups().forEach(out::i32List);
        } else if (record instanceof MetadataRecord.TopicCreated topic) {
            begin(out, Type.TOPIC_CREATED).uuid(topic.id()).string(topic.name()).i8(topic.internal() ? 1 : 0);
            partitions(out, topic.partitions());
            out.map(topic.configs());
        } else if (record instanceof MetadataRecord.PartitionsAdded added) {
            partitions(begin(out, Type.PARTITIONS_ADDED).uuid(added.topicId()), added.partitions());
        } else if (record instanceof MetadataRecord.TopicDeleted deleted) {
            begin(out, Type.TOPIC_DELETED).uuid(deleted.topicId());
        } else if (record instanceof MetadataRecord.ConfigSet set) {
            begin(out, Type.CONFIG_SET)
                    .i8(resourceNumber(set.type()))
                    .string(set.name())
                    .map(set.configs());
        } else if (record instanceof MetadataRecord.ProducerIdsAllocated allocated) {
            begin(out, Type.PRODUCER_IDS_ALLOCATED).i64(allocated.nextProducerId());
        } else if (record instanceof MetadataRecord.FeatureLevelSet set) {
            begin(out, Type.FEATURE_LEVEL_SET).string(set.feature()).i16(set.level());
        } else if (record instanceof MetadataRecord.PartitionsChanged changed) {
            begin(out, Type.PARTITIONS_CHANGED)
                    .uuid(changed.topicId())
                    .list(changed.partitions(), MetadataCodec::changedPartition);
        } else if (record instanceof MetadataRecord.BrokerUnregistered broker) {
            begin(out, Type.BROKER_UNREGISTERED).i32(broker.id());
        } else if (record instanceof MetadataRecord.KafkaGroupPlacement) {
            begin(out, Type.KAFKA_GROUP_PLACEMENT);
        } else if (record instanceof MetadataRecord.VotersSet voters) {
            begin(out, Type.VOTERS_SET)
                    .i32(voters.set().version())
                    .i32List(voters.set().voters());
        } else if (record instanceof MetadataRecord.SecurityRecord security) {
            encode(out, security);
        } else if (record instanceof MetadataRecord.TierRecord tier) {
            encode(out, tier);
        }
        return out.toBytes();
    }

    private static void encode(ByteWriter out, MetadataRecord.TierRecord record) {
        if (record instanceof MetadataRecord.TierStoreSet set) {
            begin(out, Type.TIER_STORE_SET).uuid(set.id());
        } else if (record instanceof MetadataRecord.TierEnabled enabled) {
            begin(out, Type.TIER_ENABLED).uuid(enabled.topicId()).i32(enabled.generation());
        } else if (record instanceof MetadataRecord.TierEnded end) {
            ended(begin(out, Type.TIER_ENDED), end.ended());
        } else if (record instanceof MetadataRecord.TierForgotten forgotten) {
            ended(begin(out, Type.TIER_FORGOTTEN), forgotten.ended());
        } else if (record instanceof MetadataRecord.RestoringSet set) {
            begin(out, Type.RESTORING_SET).i8(set.restoring() ? 1 : 0);
        }
    }

    private static void encode(ByteWriter out, MetadataRecord.SecurityRecord record) {
        if (record instanceof MetadataRecord.AclAdded added) {
            added.acl().write(begin(out, Type.ACL_ADDED));
        } else if (record instanceof MetadataRecord.AclRemoved removed) {
            removed.acl().write(begin(out, Type.ACL_REMOVED));
        } else if (record instanceof MetadataRecord.UserSet set) {
            begin(out, Type.USER_SET).string(set.user()).list(set.credentials(), (to, one) -> one.write(to));
        } else if (record instanceof MetadataRecord.ClientQuotaSet set) {
            quota(begin(out, Type.CLIENT_QUOTA_SET), set.change());
        } else if (record instanceof MetadataRecord.ClusterSecretSet set) {
            ClusterSecret secret = set.secret();
            begin(out, Type.CLUSTER_SECRET_SET)
                    .bytes(secret.permanent().bytes())
                    .bytes(secret.current().bytes())
                    .bytes(secret.previous().bytes());
        } else if (record instanceof MetadataRecord.LogoutsSet set) {
            Principal principal = set.principal();
            begin(out, Type.LOGOUTS_SET).string(principal.type()).string(principal.name());
            set.logouts().write(out);
        } else if (record instanceof MetadataRecord.SubjectRevoked revoked) {
            revoked.subject().write(begin(out, Type.SUBJECT_REVOKED));
            out.i64(revoked.sequence()).i64(revoked.atMs());
        } else if (record instanceof MetadataRecord.RevocationsExpired expired) {
            begin(out, Type.REVOCATIONS_EXPIRED).i64(expired.sequence());
        }
    }

    /** @throws MetadataFormatException if the bytes are not a record that this program knows */
    public static MetadataRecord decode(ByteBuffer bytes) {
        try {
            ByteBuffer in = bytes.slice();
            Type type = Type.of(in.getShort());
            byte version = in.get();
            if (version < 0 || version > type.version) {
                throw new MetadataFormatException("metadata record " + type + " has version " + version
                        + ", this release supports " + type.version + ": start a newer one");
            }
            MetadataRecord record = decode(type, version, new ByteReader(in));
            if (in.hasRemaining()) {
                throw new MetadataFormatException(
                        "metadata record " + type + " has " + in.remaining() + " unexpected bytes at its end");
            }
            return record;
        } catch (BufferUnderflowException | IndexOutOfBoundsException torn) {
            throw new MetadataFormatException("incomplete metadata record of " + bytes.remaining() + " bytes");
        }
    }

    private static MetadataRecord decode(Type type, byte version, ByteReader in) {
        return switch (type) {
            case CLUSTER_CREATED -> new MetadataRecord.ClusterCreated(in.string(), in.i32());
            case BROKER_REGISTERED ->
                new MetadataRecord.BrokerRegistered(
                        in.i32(),
                        in.string(),
                        in.i32(),
                        in.string(),
                        in.i64(),
                        in.uuid(),
                        version == 0 ? MetadataLevels.FIRST : levels(in),
                        version < 2 ? List.of() : in.list(MetadataCodec::endpoint));
            case PLACEMENT_GROUPS_SET -> new MetadataRecord.PlacementGroupsSet(in.list(ByteReader::i32List));
            case TOPIC_CREATED ->
                new MetadataRecord.TopicCreated(in.uuid(), in.string(), in.i8() != 0, partitions(in), in.map());
            case PARTITIONS_ADDED -> new MetadataRecord.PartitionsAdded(in.uuid(), partitions(in));
            case TOPIC_DELETED -> new MetadataRecord.TopicDeleted(in.uuid());
            case CONFIG_SET -> new MetadataRecord.ConfigSet(resourceType(in.i8()), in.string(), in.map());
            case PRODUCER_IDS_ALLOCATED -> new MetadataRecord.ProducerIdsAllocated(in.i64());
            case FEATURE_LEVEL_SET -> new MetadataRecord.FeatureLevelSet(in.string(), in.i16());
            case PARTITIONS_CHANGED ->
                new MetadataRecord.PartitionsChanged(in.uuid(), in.list(each -> changedPartition(each, version > 0)));
            case BROKER_UNREGISTERED -> new MetadataRecord.BrokerUnregistered(in.i32());
            case ACL_ADDED -> new MetadataRecord.AclAdded(acl(in));
            case ACL_REMOVED -> new MetadataRecord.AclRemoved(acl(in));
            case USER_SET -> new MetadataRecord.UserSet(in.string(), in.list(ScramCredential::read));
            case CLIENT_QUOTA_SET -> new MetadataRecord.ClientQuotaSet(quota(in));
            case CLUSTER_SECRET_SET ->
                new MetadataRecord.ClusterSecretSet(
                        new ClusterSecret(Secret.of(in.bytes()), Secret.of(in.bytes()), Secret.of(in.bytes())));
            case KAFKA_GROUP_PLACEMENT -> new MetadataRecord.KafkaGroupPlacement();
            case LOGOUTS_SET ->
                new MetadataRecord.LogoutsSet(new Principal(in.string(), in.string()), Logouts.read(in));
            case TIER_STORE_SET -> new MetadataRecord.TierStoreSet(in.uuid());
            case TIER_ENABLED -> new MetadataRecord.TierEnabled(in.uuid(), in.i32());
            case TIER_ENDED -> new MetadataRecord.TierEnded(ended(in));
            case TIER_FORGOTTEN -> new MetadataRecord.TierForgotten(ended(in));
            case RESTORING_SET -> new MetadataRecord.RestoringSet(in.i8() != 0);
            case VOTERS_SET -> new MetadataRecord.VotersSet(voters(in));
            case SUBJECT_REVOKED -> new MetadataRecord.SubjectRevoked(SubjectId.read(in), in.i64(), in.i64());
            case REVOCATIONS_EXPIRED -> new MetadataRecord.RevocationsExpired(in.i64());
        };
    }

    private static ReplicaSet voters(ByteReader in) {
        try {
            return new ReplicaSet(in.i32(), in.i32List());
        } catch (IllegalArgumentException invalid) {
            throw new MetadataFormatException("invalid voters: " + invalid.getMessage());
        }
    }

    private static MetadataLevels levels(ByteReader in) {
        short min = in.i16();
        short max = in.i16();
        if (min < 1 || max < min) {
            throw new MetadataFormatException("a broker can't support level " + min + " to " + max);
        }
        return new MetadataLevels(min, max);
    }

    private static ByteWriter begin(ByteWriter out, Type type) {
        return out.i16(type.number).i8(type.version);
    }

    /** An endpoint's fields. */
    public static void endpoint(ByteWriter out, MetadataImage.Endpoint endpoint) {
        out.string(endpoint.listener()).string(endpoint.host()).i32(endpoint.port());
    }

    /** What {@link #endpoint(ByteWriter, MetadataImage.Endpoint)} has written. */
    public static MetadataImage.Endpoint endpoint(ByteReader in) {
        return new MetadataImage.Endpoint(in.string(), in.string(), in.i32());
    }

    /** Writes the fields of an ended generation. */
    public static void ended(ByteWriter out, TierImage.Ended ended) {
        out.uuid(ended.topicId()).i32(ended.generation());
    }

    /** Reads the fields of an ended generation. */
    public static TierImage.Ended ended(ByteReader in) {
        return new TierImage.Ended(in.uuid(), in.i32());
    }

    /** Reads the fields of an ACL. */
    public static Acl acl(ByteReader in) {
        try {
            return Acl.read(in);
        } catch (IllegalArgumentException invalid) {
            throw new MetadataFormatException("invalid ACL: " + invalid.getMessage());
        }
    }

    /** Writes the fields of a quota. */
    public static void quota(ByteWriter out, QuotaChange change) {
        QuotaEntity entity = change.entity();
        out.string(entity.user())
                .string(entity.clientId())
                .string(entity.ip())
                .string(change.key())
                .i64(Double.doubleToLongBits(change.value()));
    }

    /** Reads the fields of a quota. */
    public static QuotaChange quota(ByteReader in) {
        QuotaEntity entity = new QuotaEntity(in.string(), in.string(), in.string());
        String key = in.string();
        if (QuotaType.of(key).isEmpty()) {
            throw new MetadataFormatException("unknown quota " + key);
        }
        return new QuotaChange(entity, key, Double.longBitsToDouble(in.i64()));
    }

    private static int resourceNumber(Controller.ResourceType type) {
        return switch (type) {
            case TOPIC -> 0;
            case BROKER -> 1;
            case GROUP -> 2;
        };
    }

    private static Controller.ResourceType resourceType(byte number) {
        return switch (number) {
            case 0 -> Controller.ResourceType.TOPIC;
            case 1 -> Controller.ResourceType.BROKER;
            case 2 -> Controller.ResourceType.GROUP;
            default -> throw new MetadataFormatException("unknown resource type " + number);
        };
    }

    private static void partitions(ByteWriter out, List<MetadataImage.PartitionInfo> partitions) {
        out.i32(partitions.size());
        for (MetadataImage.PartitionInfo partition : partitions) {
            if (partition.version() != 0 || partition.isChanging()) {
                throw new IllegalArgumentException("not the state of a new partition: " + partition);
            }
            out.i32(partition.partition()).i32(partition.group()).i32List(partition.replicas());
        }
    }

    private static List<MetadataImage.PartitionInfo> partitions(ByteReader in) {
        List<MetadataImage.PartitionInfo> partitions = new ArrayList<>();
        List<Integer> before = List.of();
        for (int i = in.count(); i > 0; i--) {
            int partition = in.i32();
            int group = in.i32();
            List<Integer> replicas = in.i32List();
            // Partitions share equal lists: with thousands of partitions on few brokers that is most of an image's
            // memory.
            before = replicas.equals(before) ? before : replicas;
            partitions.add(new MetadataImage.PartitionInfo(partition, group, before));
        }
        return List.copyOf(partitions);
    }

    private static void changedPartition(ByteWriter out, MetadataImage.PartitionInfo partition) {
        out.i32(partition.partition())
                .i32(partition.group())
                .i32List(partition.replicas())
                .i32(partition.version())
                .i32List(partition.leaving())
                .i8(partition.reassignment() == null ? 0 : 1);
        if (partition.reassignment() != null) {
            out.i32List(partition.reassignment().from())
                    .i32List(partition.reassignment().to());
        }
        out.i32List(partition.before());
    }

    private static MetadataImage.PartitionInfo changedPartition(ByteReader in, boolean withBefore) {
        MetadataImage.PartitionInfo read = new MetadataImage.PartitionInfo(
                in.i32(),
                in.i32(),
                in.i32List(),
                in.i32(),
                in.i32List(),
                in.i8() == 0 ? null : new MetadataImage.Reassignment(in.i32List(), in.i32List()));
        return withBefore ? read.withBefore(in.i32List()) : read;
    }
}
