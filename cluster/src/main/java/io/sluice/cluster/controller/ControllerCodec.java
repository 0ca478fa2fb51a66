/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.Controller.AclsDeleted;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.ConfigResult;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.Operation;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.Controller.PartitionResult;
import io.sluice.cluster.metadata.Controller.ReassignmentChange;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.MetadataCodec;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.security.acl.AclFilter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/**
 * The binary form of {@link ControllerRequest}s and of their answers, for a controller on another node:
 *
 * <pre>
 *   request   i8 type, i8 version (0), fields            answer   i8 type, i8 version (0), fields
 *
 *   1 Bootstrap            string clusterId, i32 placementGroups, list of i32 brokers          i16 error
 *   2 RegisterBroker       i32 id, string host, i32 port, string? rack, uuid directoryId,      i16 error
 *                          i16 minLevel, i16 maxLevel, list of endpoint
 *   3 CreateTopics         list of newTopic, i8 validateOnly                                   list of topicResult
 *   4 CreateInternalTopic  string topic                                                        topicResult
 *   5 CreatePartitions     list of newPartitions, i8 validateOnly                              list of topicResult
 *   6 DeleteTopics         list of uuid                                                        list of topicResult
 *   7 AlterConfigs         list of configChange, i8 validateOnly                               list of configResult
 *   8 AllocateProducerIds  i32 count                                                           i64 first
 *   9 AlterReassignments   list of reassignment, i8 factorMayChange                            list of partitionResult
 *  10 ReportReplicas       list of replicaReport                                               i16 error
 *  11 UnregisterBroker     i32 id                                                              outcome
 *  12 ContinueBalancing    list of i32 live                                                    i16 error
 *  13 DescribeQuorum                                                                           quorumState
 *  14 ConfirmSet           uuid topicId, i32 partition, i32 version, i32 lossAttempt           i16 error
 *  15 RaiseLevel           i16 level, i8 validateOnly                                          outcome
 *  16 ReduceSets           list of standingReport                                              i16 error
 *  17 SetFeature           string feature, i16 version, i8 allowDowngrade, i8 validateOnly     outcome
 *  18 to 23                see {@link SecurityCodec}
 *  24 SetTierStore         uuid id                                                             i16 error
 *  25 ForgetTiered         uuid topicId, i32 generation                                        i16 error
 *  26 Restore              as 1, then list of bytes (records of the metadata)                  i16 error
 *  27 FinishRestore                                                                            i16 error
 *  28 ChangeVoter          i32 id, i8 votes, i32 version, i64 offset                           outcome
 *
 *   endpoint       string listener, string host, i32 port
 *   newTopic       string name, i32 partitions, i16 replicationFactor, list of (list of i32), map configs
 *   newPartitions  string topic, i32 count, list of (list of i32)
 *   topicResult    string? name, i8 has id, uuid id, i16 error, string? message, i32 partitions, i16 replicationFactor, map configs
 *   configChange   string type, string name, i8 replaceAll, list of (string key, string operation, string? value)
 *   configResult   string type, string name, i16 error, string? message
 *   reassignment   string topic, i32 partition, i8 has replicas, list of i32 (empty if not)
 *   partitionResult  string topic, i32 partition, i16 error, string? message
 *   replicaReport  uuid topicId, i32 partition, i32 inForce, list of i32 acknowledging
 *   standingReport uuid topicId, i32 partition, i32 version, i8 inForce, list of i32 standing, list of i32 missing
 *   outcome        i16 error, string? message
 *   quorumState    i16 error, i32 leader, i32 leaderEpoch, i64 logEnd, i64 highWatermark, list of i32 voters,
 *                  list of (i32 broker, i64 logEnd)
 * </pre>
 *
 * <p>The field types are those of the metadata's records. What a program does not know it refuses, and the sender gets no answer: nodes of
 * two versions side by side refuse such requests, in time, and do not misunderstand them.
 */
public final class ControllerCodec {
    private static final byte VERSION = 0;
    private static final UUID NO_ID = new UUID(0, 0);

    private enum Type {
        BOOTSTRAP(1),
        REGISTER_BROKER(2),
        CREATE_TOPICS(3),
        CREATE_INTERNAL_TOPIC(4),
        CREATE_PARTITIONS(5),
        DELETE_TOPICS(6),
        ALTER_CONFIGS(7),
        ALLOCATE_PRODUCER_IDS(8),
        ALTER_REASSIGNMENTS(9),
        REPORT_REPLICAS(10),
        UNREGISTER_BROKER(11),
        CONTINUE_BALANCING(12),
        DESCRIBE_QUORUM(13),
        CONFIRM_SET(14),
        RAISE_LEVEL(15),
        REDUCE_SETS(16),
        SET_FEATURE(17),
        REVOKE(18),
        CREATE_ACLS(19),
        DELETE_ACLS(20),
        ALTER_USERS(21),
        ALTER_QUOTAS(22),
        LOG_OUT(23),
        SET_TIER_STORE(24),
        FORGET_TIERED(25),
        RESTORE(26),
        FINISH_RESTORE(27),
        CHANGE_VOTER(28);

        private final byte number;

        Type(int number) {
            this.number = (byte) number;
        }

        static Type of(ControllerRequest<?> request) {
            if (request instanceof ControllerRequest.Bootstrap) {
                return BOOTSTRAP;
            } else if (request instanceof ControllerRequest.RegisterBroker) {
                return REGISTER_BROKER;
            } else if (request instanceof ControllerRequest.CreateTopics) {
                return CREATE_TOPICS;
            } else if (request instanceof ControllerRequest.CreateInternalTopic) {
                return CREATE_INTERNAL_TOPIC;
            } else if (request instanceof ControllerRequest.CreatePartitions) {
                return CREATE_PARTITIONS;
            } else if (request instanceof ControllerRequest.DeleteTopics) {
                return DELETE_TOPICS;
            }
            return request instanceof ControllerRequest.AlterConfigs ? ALTER_CONFIGS : ofReplicas(request);
        }

        private static Type ofReplicas(ControllerRequest<?> request) {
            if (request instanceof ControllerRequest.AlterReassignments) {
                return ALTER_REASSIGNMENTS;
            } else if (request instanceof ControllerRequest.ReportReplicas) {
                return REPORT_REPLICAS;
            } else if (request instanceof ControllerRequest.ReduceSets) {
                return REDUCE_SETS;
            } else if (request instanceof ControllerRequest.UnregisterBroker) {
                return UNREGISTER_BROKER;
            } else if (request instanceof ControllerRequest.SetTierStore) {
                return SET_TIER_STORE;
            } else if (request instanceof ControllerRequest.ForgetTiered) {
                return FORGET_TIERED;
            } else if (request instanceof ControllerRequest.Restore) {
                return RESTORE;
            } else if (request instanceof ControllerRequest.FinishRestore) {
                return FINISH_RESTORE;
            } else if (request instanceof ControllerRequest.ChangeVoter) {
                return CHANGE_VOTER;
            }
            return ofOthers(request);
        }

        private static Type ofOthers(ControllerRequest<?> request) {
            if (request instanceof ControllerRequest.ContinueBalancing) {
                return CONTINUE_BALANCING;
            } else if (request instanceof ControllerRequest.DescribeQuorum) {
                return DESCRIBE_QUORUM;
            } else if (request instanceof ControllerRequest.RaiseLevel) {
                return RAISE_LEVEL;
            } else if (request instanceof ControllerRequest.SetFeature) {
                return SET_FEATURE;
            } else if (request instanceof ControllerRequest.CreateAcls) {
                return CREATE_ACLS;
            } else if (request instanceof ControllerRequest.DeleteAcls) {
                return DELETE_ACLS;
            } else if (request instanceof ControllerRequest.AlterUsers) {
                return ALTER_USERS;
            } else if (request instanceof ControllerRequest.AlterQuotas) {
                return ALTER_QUOTAS;
            } else if (request instanceof ControllerRequest.LogOut) {
                return LOG_OUT;
            } else if (request instanceof ControllerRequest.Revoke) {
                return REVOKE;
            }
            return request instanceof ControllerRequest.ConfirmSet ? CONFIRM_SET : ALLOCATE_PRODUCER_IDS;
        }
    }

    private ControllerCodec() {}

    public static byte[] encode(ControllerRequest<?> request) {
        Type type = Type.of(request);
        ByteWriter out = new ByteWriter().i8(type.number).i8(VERSION);
        if (request instanceof ControllerRequest.Bootstrap bootstrap) {
            write(out, bootstrap);
        } else if (request instanceof ControllerRequest.Restore restore) {
            write(out, restore.bootstrap());
            out.list(restore.backup(), (to, record) -> to.bytes(MetadataCodec.encode(record)));
        } else if (request instanceof ControllerRequest.RegisterBroker broker) {
            out.i32(broker.id())
                    .string(broker.host())
                    .i32(broker.port())
                    .string(broker.rack())
                    .uuid(broker.directoryId())
                    .i16(broker.levels().min())
                    .i16(broker.levels().max())
                    .list(broker.endpoints(), MetadataCodec::endpoint);
        } else if (request instanceof ControllerRequest.CreateTopics create) {
            out.list(create.topics(), ControllerCodec::write).i8(create.validateOnly() ? 1 : 0);
        } else if (request instanceof ControllerRequest.CreateInternalTopic create) {
            out.string(create.topic());
        } else if (request instanceof ControllerRequest.CreatePartitions create) {
            out.list(create.topics(), ControllerCodec::write).i8(create.validateOnly() ? 1 : 0);
        } else if (request instanceof ControllerRequest.DeleteTopics delete) {
            out.list(delete.topics(), ByteWriter::uuid);
        } else if (request instanceof ControllerRequest.AlterConfigs alter) {
            out.list(alter.changes(), ControllerCodec::write).i8(alter.validateOnly() ? 1 : 0);
        } else if (request instanceof ControllerRequest.AllocateProducerIds allocate) {
            out.i32(allocate.count());
        } else if (request instanceof ControllerRequest.AlterReassignments alter) {
            out.list(alter.changes(), ControllerCodec::write).i8(alter.factorMayChange() ? 1 : 0);
        } else if (request instanceof ControllerRequest.ReportReplicas report) {
            out.list(report.reports(), ControllerCodec::write);
        } else if (request instanceof ControllerRequest.ReduceSets reduce) {
            out.list(reduce.reports(), ControllerCodec::write);
        } else if (request instanceof ControllerRequest.UnregisterBroker broker) {
            out.i32(broker.id());
        } else if (request instanceof ControllerRequest.ContinueBalancing balancing) {
            out.i32List(balancing.live());
        } else if (request instanceof ControllerRequest.ChangeVoter voter) {
            out.i32(voter.id()).i8(voter.votes() ? 1 : 0).i32(voter.version()).i64(voter.offset());
        } else if (request instanceof ControllerRequest.ConfirmSet confirm) {
            out.uuid(confirm.topicId())
                    .i32(confirm.partition())
                    .i32(confirm.version())
                    .i32(confirm.lossAttempt());
        } else if (request instanceof ControllerRequest.RaiseLevel raise) {
            out.i16(raise.level()).i8(raise.validateOnly() ? 1 : 0);
        } else if (request instanceof ControllerRequest.SetTierStore set) {
            out.uuid(set.id());
        } else if (request instanceof ControllerRequest.ForgetTiered forget) {
            MetadataCodec.ended(out, forget.ended());
        } else if (request instanceof ControllerRequest.SecurityRequest<?> security) {
            SecurityCodec.write(out, security);
        } else if (request instanceof ControllerRequest.SetFeature set) {
            out.string(set.feature().name());
            out.i16(set.version()).i8(set.allowDowngrade() ? 1 : 0).i8(set.validateOnly() ? 1 : 0);
        }
        return out.toBytes();
    }

    /** @throws MetadataFormatException if the bytes are no request that this program knows */
    public static ControllerRequest<?> decode(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            byte number = in.i8();
            byte version = in.i8();
            if (number < 1 || number > Type.values().length) {
                throw new MetadataFormatException("unknown type of controller request: " + number);
            }
            Type type = Type.values()[number - 1];
            if (version != VERSION) {
                throw new MetadataFormatException(
                        "version " + version + " of the controller request " + type + " is not supported");
            }
            return decode(type, in);
        });
    }

    private static ControllerRequest<?> decode(Type type, ByteReader in) {
        return switch (type) {
            case BOOTSTRAP -> bootstrap(in);
            case RESTORE ->
                new ControllerRequest.Restore(
                        bootstrap(in), in.list(each -> MetadataCodec.decode(ByteBuffer.wrap(each.bytes()))));
            case FINISH_RESTORE -> new ControllerRequest.FinishRestore();
            case CHANGE_VOTER -> new ControllerRequest.ChangeVoter(in.i32(), in.i8() != 0, in.i32(), in.i64());
            case REGISTER_BROKER ->
                new ControllerRequest.RegisterBroker(
                        in.i32(),
                        in.string(),
                        in.i32(),
                        in.string(),
                        in.uuid(),
                        levels(in),
                        in.list(MetadataCodec::endpoint));
            case CREATE_TOPICS -> new ControllerRequest.CreateTopics(in.list(ControllerCodec::newTopic), in.i8() != 0);
            case CREATE_INTERNAL_TOPIC -> new ControllerRequest.CreateInternalTopic(in.string());
            case CREATE_PARTITIONS ->
                new ControllerRequest.CreatePartitions(in.list(ControllerCodec::newPartitions), in.i8() != 0);
            case DELETE_TOPICS -> new ControllerRequest.DeleteTopics(in.list(ByteReader::uuid));
            case ALTER_CONFIGS ->
                new ControllerRequest.AlterConfigs(in.list(ControllerCodec::configChange), in.i8() != 0);
            case ALLOCATE_PRODUCER_IDS -> new ControllerRequest.AllocateProducerIds(in.i32());
            case ALTER_REASSIGNMENTS ->
                new ControllerRequest.AlterReassignments(in.list(ControllerCodec::reassignment), in.i8() != 0);
            case REPORT_REPLICAS -> new ControllerRequest.ReportReplicas(in.list(ControllerCodec::replicaReport));
            case REDUCE_SETS -> new ControllerRequest.ReduceSets(in.list(ControllerCodec::standingReport));
            case UNREGISTER_BROKER -> new ControllerRequest.UnregisterBroker(in.i32());
            case CONTINUE_BALANCING -> new ControllerRequest.ContinueBalancing(in.i32List());
            case DESCRIBE_QUORUM -> new ControllerRequest.DescribeQuorum();
            case CONFIRM_SET -> new ControllerRequest.ConfirmSet(in.uuid(), in.i32(), in.i32(), in.i32());
            case RAISE_LEVEL -> new ControllerRequest.RaiseLevel(in.i16(), in.i8() != 0);
            case SET_FEATURE ->
                new ControllerRequest.SetFeature(
                        constant(ClusterFeature.class, in.string()), in.i16(), in.i8() != 0, in.i8() != 0);
            case CREATE_ACLS -> new ControllerRequest.CreateAcls(in.list(MetadataCodec::acl));
            case DELETE_ACLS -> new ControllerRequest.DeleteAcls(in.list(AclFilter::read));
            case ALTER_USERS -> new ControllerRequest.AlterUsers(in.list(SecurityCodec::userChange));
            case ALTER_QUOTAS -> new ControllerRequest.AlterQuotas(in.list(MetadataCodec::quota));
            case LOG_OUT -> SecurityCodec.logOut(in);
            case REVOKE -> SecurityCodec.revoke(in);
            case SET_TIER_STORE -> new ControllerRequest.SetTierStore(in.uuid());
            case FORGET_TIERED -> new ControllerRequest.ForgetTiered(MetadataCodec.ended(in));
        };
    }

    /** The answer to a request. */
    @SuppressWarnings("unchecked") // each request has its own answer type
    public static <R> byte[] encodeAnswer(ControllerRequest<R> request, R answer) {
        Type type = Type.of(request);
        ByteWriter out = new ByteWriter().i8(type.number).i8(VERSION);
        switch (type) {
            case BOOTSTRAP,
                    REGISTER_BROKER,
                    REPORT_REPLICAS,
                    REDUCE_SETS,
                    CONTINUE_BALANCING,
                    CONFIRM_SET,
                    SET_TIER_STORE,
                    FORGET_TIERED,
                    RESTORE,
                    FINISH_RESTORE -> out.i16(((ErrorCode) answer).code());
            case CREATE_TOPICS, CREATE_PARTITIONS, DELETE_TOPICS ->
                out.list((List<TopicResult>) answer, ControllerCodec::write);
            case CREATE_INTERNAL_TOPIC -> write(out, (TopicResult) answer);
            case ALTER_CONFIGS -> out.list((List<ConfigResult>) answer, ControllerCodec::write);
            case ALLOCATE_PRODUCER_IDS -> out.i64((Long) answer);
            case ALTER_REASSIGNMENTS -> out.list((List<PartitionResult>) answer, ControllerCodec::write);
            case UNREGISTER_BROKER,
                    CHANGE_VOTER,
                    RAISE_LEVEL,
                    SET_FEATURE,
                    CREATE_ACLS,
                    ALTER_QUOTAS,
                    REVOKE,
                    LOG_OUT -> write(out, (Outcome) answer);
            case DELETE_ACLS -> SecurityCodec.write(out, (AclsDeleted) answer);
            case ALTER_USERS -> out.list((List<Outcome>) answer, ControllerCodec::write);
            case DESCRIBE_QUORUM -> write(out, (ControllerRequest.QuorumState) answer);
        }
        return out.toBytes();
    }

    /** @throws MetadataFormatException if the bytes are no answer to this request */
    @SuppressWarnings("unchecked") // each request has its own answer type
    public static <R> R decodeAnswer(ControllerRequest<R> request, byte[] bytes) {
        Type type = Type.of(request);
        return (R) ByteReader.readAll(bytes, in -> {
            byte number = begin(in);
            if (number != type.number) {
                throw new MetadataFormatException("unexpected response of the controller to " + type + ": " + number);
            }
            return switch (type) {
                case BOOTSTRAP,
                        REGISTER_BROKER,
                        REPORT_REPLICAS,
                        REDUCE_SETS,
                        CONTINUE_BALANCING,
                        CONFIRM_SET,
                        SET_TIER_STORE,
                        FORGET_TIERED,
                        RESTORE,
                        FINISH_RESTORE -> ErrorCode.of(in.i16());
                case CREATE_TOPICS, CREATE_PARTITIONS, DELETE_TOPICS -> in.list(ControllerCodec::topicResult);
                case CREATE_INTERNAL_TOPIC -> topicResult(in);
                case ALTER_CONFIGS -> in.list(ControllerCodec::configResult);
                case ALLOCATE_PRODUCER_IDS -> in.i64();
                case ALTER_REASSIGNMENTS -> in.list(ControllerCodec::partitionResult);
                case UNREGISTER_BROKER,
                        CHANGE_VOTER,
                        RAISE_LEVEL,
                        SET_FEATURE,
                        CREATE_ACLS,
                        ALTER_QUOTAS,
                        REVOKE,
                        LOG_OUT -> outcome(in);
                case DELETE_ACLS -> SecurityCodec.aclsDeleted(in);
                case ALTER_USERS -> in.list(ControllerCodec::outcome);
                case DESCRIBE_QUORUM -> quorumState(in);
            };
        });
    }

    private static byte begin(ByteReader in) {
        byte number = in.i8();
        byte version = in.i8();
        if (version != VERSION) {
            throw new MetadataFormatException("version " + version + " of the controller's response is not supported");
        }
        return number;
    }

    private static MetadataLevels levels(ByteReader in) {
        short min = in.i16();
        short max = in.i16();
        if (min < 1 || max < min) {
            throw new MetadataFormatException("a broker can't support level " + min + " to " + max);
        }
        return new MetadataLevels(min, max);
    }

    private static void write(ByteWriter out, ControllerRequest.Bootstrap bootstrap) {
        out.string(bootstrap.clusterId()).i32(bootstrap.placementGroups()).i32List(bootstrap.brokers());
    }

    private static ControllerRequest.Bootstrap bootstrap(ByteReader in) {
        return new ControllerRequest.Bootstrap(in.string(), in.i32(), in.i32List());
    }

    static void write(ByteWriter out, Outcome outcome) {
        out.i16(outcome.error().code()).string(outcome.message());
    }

    static Outcome outcome(ByteReader in) {
        return new Outcome(ErrorCode.of(in.i16()), in.string());
    }

    private static void write(ByteWriter out, NewTopic topic) {
        out.string(topic.name())
                .i32(topic.partitions())
                .i16(topic.replicationFactor())
                .list(topic.assignments(), ByteWriter::i32List)
                .map(topic.configs());
    }

    private static NewTopic newTopic(ByteReader in) {
        return new NewTopic(in.string(), in.i32(), in.i16(), in.list(ByteReader::i32List), in.map());
    }

    private static void write(ByteWriter out, NewPartitions topic) {
        out.string(topic.topic()).i32(topic.count()).list(topic.assignments(), ByteWriter::i32List);
    }

    private static NewPartitions newPartitions(ByteReader in) {
        return new NewPartitions(in.string(), in.i32(), in.list(ByteReader::i32List));
    }

    private static void write(ByteWriter out, TopicResult result) {
        out.string(result.name())
                .i8(result.id() == null ? 0 : 1)
                .uuid(result.id() == null ? NO_ID : result.id())
                .i16(result.error().code())
                .string(result.message())
                .i32(result.partitions())
                .i16(result.replicationFactor())
                .map(result.configs());
    }

    private static TopicResult topicResult(ByteReader in) {
        String name = in.string();
        boolean hasId = in.i8() != 0;
        UUID id = in.uuid();
        return new TopicResult(
                name, hasId ? id : null, ErrorCode.of(in.i16()), in.string(), in.i32(), in.i16(), in.map());
    }

    private static void write(ByteWriter out, ConfigChange change) {
        out.string(change.type().name())
                .string(change.name())
                .i8(change.replaceAll() ? 1 : 0)
                .list(change.ops(), ControllerCodec::write);
    }

    private static ConfigChange configChange(ByteReader in) {
        return new ConfigChange(
                constant(ResourceType.class, in.string()),
                in.string(),
                in.i8() != 0,
                in.list(ControllerCodec::configOp));
    }

    private static void write(ByteWriter out, ConfigOp op) {
        out.string(op.key()).string(op.operation().name()).string(op.value());
    }

    private static ConfigOp configOp(ByteReader in) {
        return new ConfigOp(in.string(), constant(Operation.class, in.string()), in.string());
    }

    private static void write(ByteWriter out, ConfigResult result) {
        out.string(result.type().name())
                .string(result.name())
                .i16(result.error().code())
                .string(result.message());
    }

    private static ConfigResult configResult(ByteReader in) {
        return new ConfigResult(
                constant(ResourceType.class, in.string()), in.string(), ErrorCode.of(in.i16()), in.string());
    }

    private static void write(ByteWriter out, ReassignmentChange change) {
        out.string(change.topic())
                .i32(change.partition())
                .i8(change.replicas() == null ? 0 : 1)
                .i32List(change.replicas() == null ? List.of() : change.replicas());
    }

    private static ReassignmentChange reassignment(ByteReader in) {
        String topic = in.string();
        int partition = in.i32();
        boolean hasReplicas = in.i8() != 0;
        List<Integer> replicas = in.i32List();
        return new ReassignmentChange(topic, partition, hasReplicas ? replicas : null);
    }

    private static void write(ByteWriter out, PartitionResult result) {
        out.string(result.topic())
                .i32(result.partition())
                .i16(result.error().code())
                .string(result.message());
    }

    private static PartitionResult partitionResult(ByteReader in) {
        return new PartitionResult(in.string(), in.i32(), ErrorCode.of(in.i16()), in.string());
    }

    private static void write(ByteWriter out, ControllerRequest.ReplicaReport report) {
        out.uuid(report.topicId()).i32(report.partition()).i32(report.inForce()).i32List(report.acknowledging());
    }

    private static ControllerRequest.ReplicaReport replicaReport(ByteReader in) {
        return new ControllerRequest.ReplicaReport(in.uuid(), in.i32(), in.i32(), in.i32List());
    }

    private static void write(ByteWriter out, ControllerRequest.StandingReport report) {
        out.uuid(report.topicId())
                .i32(report.partition())
                .i32(report.version())
                .i8(report.inForce() ? 1 : 0)
                .i32List(report.standing())
                .i32List(report.missing());
    }

    private static ControllerRequest.StandingReport standingReport(ByteReader in) {
        return new ControllerRequest.StandingReport(
                in.uuid(), in.i32(), in.i32(), in.i8() != 0, in.i32List(), in.i32List());
    }

    private static void write(ByteWriter out, ControllerRequest.QuorumState state) {
        out.i16(state.error().code())
                .i32(state.leader())
                .i32(state.leaderEpoch())
                .i64(state.logEnd())
                .i64(state.highWatermark())
                .i32List(state.voters())
                .list(
                        state.followers(),
                        (to, follower) -> to.i32(follower.broker()).i64(follower.logEnd()));
    }

    private static ControllerRequest.QuorumState quorumState(ByteReader in) {
        return new ControllerRequest.QuorumState(
                ErrorCode.of(in.i16()),
                in.i32(),
                in.i32(),
                in.i64(),
                in.i64(),
                in.i32List(),
                in.list(each -> new ControllerRequest.QuorumState.Follower(each.i32(), each.i64())));
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String name) {
        try {
            return Enum.valueOf(type, String.valueOf(name));
        } catch (IllegalArgumentException unknown) {
            throw new MetadataFormatException("unknown name " + name);
        }
    }
}
