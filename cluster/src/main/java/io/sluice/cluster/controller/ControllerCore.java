/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.MetadataEntries;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.PossibleLoss;
import io.sluice.cluster.metadata.Racks;
import io.sluice.cluster.metadata.Restores;
import io.sluice.cluster.placement.BrokerLists;
import io.sluice.log.ErrorCode;
import io.sluice.security.user.Users;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Decides what becomes of a request, from an image: pure, without state of its own but for what it counts. Only new secrets are random. */
public final class ControllerCore {
    /** About 260 blocks. It must stay far below what a restore skips, because restores are counted by the next producer id. */
    private static final long SKIPPED_PRODUCER_IDS = 1L << 18;

    private final ConfigRules rules;
    private final TopicCreation creation;
    private final PartitionLimits limits;
    private final TopicGrowth growth;
    private final ConfigAlteration configs;
    private final MetadataLevels levels;
    private final Users firstUsers;

    /** @param topicIds where new ids come from */
    public ControllerCore(ConfigRules rules, PartitionLimits limits, Supplier<UUID> topicIds) {
        this(rules, limits, topicIds, MetadataLevels.KNOWN);
    }

    /** @param levels that this program knows */
    public ControllerCore(ConfigRules rules, PartitionLimits limits, Supplier<UUID> topicIds, MetadataLevels levels) {
        this(rules, limits, topicIds, levels, Users.EMPTY);
    }

    /** @param firstUsers are stored when a node starts, if the cluster has never had a user */
    public ControllerCore(
            ConfigRules rules,
            PartitionLimits limits,
            Supplier<UUID> topicIds,
            MetadataLevels levels,
            Users firstUsers) {
        this.firstUsers = firstUsers;
        this.rules = rules;
        this.levels = levels;
        this.creation = new TopicCreation(rules, limits, topicIds);
        this.limits = limits;
        this.growth = new TopicGrowth(limits);
        this.configs = new ConfigAlteration(rules);
    }

    /**
     * The records of a request, and its answer once they are committed.
     *
     * @param live brokers that are in the cluster now
     */
    @SuppressWarnings("unchecked") // each request's decision has the request's answer type
    public <R> Decision<R> decide(ClusterImage image, ControllerRequest<R> request, Set<Integer> live) {
        return (Decision<R>) decideAny(image, request, live);
    }

    private Decision<?> decideAny(ClusterImage image, ControllerRequest<?> request, Set<Integer> live) {
        if (request instanceof ControllerRequest.CreateTopics create) {
            return creation.decide(image, create, live);
        } else if (request instanceof ControllerRequest.CreateInternalTopic create) {
            return creation.decide(image, create, live);
        } else if (request instanceof ControllerRequest.CreatePartitions grow) {
            return growth.decide(image, grow, live);
        } else if (request instanceof ControllerRequest.DeleteTopics delete) {
            return TopicDeletion.decide(image, delete);
        } else if (request instanceof ControllerRequest.AlterConfigs alter) {
            return withinLimits(image, alter, configs.decide(image, alter));
        } else if (request instanceof ControllerRequest.SecurityRequest<?> security) {
            return withinLimits(
                    image,
                    security,
                    DeletedUsers.withoutRights(
                            SecurityChanges.decide(image, security),
                            image.security().acls(),
                            rules.allowsEveryoneIfNoAcl()));
        } else if (request instanceof ControllerRequest.AllocateProducerIds allocate) {
            return allocate(image, allocate.count());
        } else if (request instanceof ControllerRequest.RegisterBroker register) {
            return register(image, register);
        } else if (request instanceof ControllerRequest.AlterReassignments alter) {
            return reassign(image, alter, live);
        } else if (request instanceof ControllerRequest.ReportReplicas report) {
            return Reassignments.decide(image, report);
        } else if (request instanceof ControllerRequest.ReduceSets reduce) {
            return Reductions.decide(image, reduce);
        } else if (request instanceof ControllerRequest.UnregisterBroker broker) {
            return BrokerRemoval.decide(image, broker);
        } else if (request instanceof ControllerRequest.ContinueBalancing balancing) {
            return Balancing.decide(image, balancing, rules);
        } else if (request instanceof ControllerRequest.ConfirmSet confirm) {
            return confirm(image, confirm);
        } else if (request instanceof ControllerRequest.RaiseLevel raise) {
            return LevelRaising.decide(image, raise, levels);
        } else if (request instanceof ControllerRequest.SetFeature set) {
            return FeatureChanges.decide(image, set);
        } else if (request instanceof ControllerRequest.SetTierStore set) {
            return TierChanges.decide(image, set);
        } else if (request instanceof ControllerRequest.ForgetTiered forget) {
            return TierChanges.decide(image, forget);
        } else if (request instanceof ControllerRequest.Restore restore) {
            Decision<ErrorCode> plain = bootstrap(image, restore.bootstrap());
            return image.clusterId() == null ? ClusterRestore.decide(plain.records(), restore.backup(), rules) : plain;
        } else if (request instanceof ControllerRequest.FinishRestore) {
            return ClusterRestore.finish(image);
        } else if (request instanceof ControllerRequest.DescribeQuorum describe) {
            return Decision.nothing(describe.refused(ErrorCode.LEADER_NOT_AVAILABLE, null));
        } else {
            return bootstrap(image, (ControllerRequest.Bootstrap) request);
        }
    }

    private Decision<?> reassign(ClusterImage image, ControllerRequest.AlterReassignments request, Set<Integer> live) {
        Decision<?> decision = Reassignments.decide(image, request, live);
        try {
            limits.checkReassigned(image, image.with(decision.records(), image.offset()));
            return decision;
        } catch (Refusal full) {
            return Decision.nothing(request.refused(full.error(), full.getMessage()));
        }
    }

    /** Refuses a decision that adds entries beyond the limit. Every node keeps all of them in memory. */
    private Decision<?> withinLimits(ClusterImage image, ControllerRequest<?> request, Decision<?> decision) {
        ClusterImage after = image.with(decision.records(), image.offset());
        for (MetadataEntries kind : MetadataEntries.values()) {
            if (kind.count(after) > Math.max(kind.count(image), rules.entriesMax())) {
                return Decision.nothing(request.refused(
                        ErrorCode.POLICY_VIOLATION,
                        "The metadata can hold at most " + rules.entriesMax() + " " + kind.label()
                                + " (sluice.metadata.entries.max)."));
            }
        }
        return decision;
    }

    /** Every node asks this when it starts. A new cluster begins at the highest level of the program that makes it. */
    private Decision<ErrorCode> bootstrap(ClusterImage image, ControllerRequest.Bootstrap request) {
        List<MetadataRecord> records = new ArrayList<>();
        if (image.clusterId() == null) {
            records.add(new MetadataRecord.ClusterCreated(request.clusterId(), request.placementGroups()));
            records.add(new MetadataRecord.PlacementGroupsSet(
                    BrokerLists.forGroups(request.placementGroups(), request.brokers(), Racks.UNKNOWN)));
            records.add(new MetadataRecord.KafkaGroupPlacement());
        }
        records.addAll(BaselineMigration.records(image, rules));
        if (image.clusterId() == null && levels.max() > MetadataLevels.BASELINE) {
            records.add(new MetadataRecord.FeatureLevelSet(MetadataLevels.FEATURE, levels.max()));
        }
        // Having no users is not enough: one that an administrator has deleted must not come back.
        if (image.security().users().isUnused()) {
            firstUsers
                    .names()
                    .forEach(user -> records.add(new MetadataRecord.UserSet(user, firstUsers.credentials(user))));
        }
        return new Decision<>(records, ErrorCode.NONE);
    }

    private static Decision<ErrorCode> register(ClusterImage image, ControllerRequest.RegisterBroker request) {
        if (!request.levels().has(MetadataLevels.of(image))) {
            return Decision.nothing(ErrorCode.UNSUPPORTED_VERSION);
        }

        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.BrokerRegistered(
                request.id(),
                request.host(),
                request.port(),
                request.rack(),
                image.offset(),
                request.directoryId(),
                request.levels(),
                request.endpoints()));
        if (image.hasOtherDirectory(request.id(), request.directoryId())) {
            // The last allocations may be lost with that disk. Batches with a reused id would pass for duplicates.
            records.add(new MetadataRecord.ProducerIdsAllocated(image.nextProducerId() + SKIPPED_PRODUCER_IDS));
        }
        Set<Integer> brokers = Placement.brokers(image);
        boolean joins = brokers.add(request.id());
        Racks racks = Racks.of(image).with(request.id(), request.rack());
        List<List<Integer>> groups = Placement.laid(image, brokers, racks);
        if (!groups.equals(image.placementGroups())) {
            records.add(new MetadataRecord.PlacementGroupsSet(groups));
        }
        boolean spreads = joins ? !image.topics().isEmpty() : makesRacksShared(image, request, brokers, racks);
        if (spreads && !image.isRebalancing()) {
            records.add(Balancing.wanted(image, true));
        }
        return new Decision<>(records, ErrorCode.NONE);
    }

    /** While racks are given to one broker after the other nothing is moved: that begins with the last one. */
    private static boolean makesRacksShared(
            ClusterImage image, ControllerRequest.RegisterBroker request, Set<Integer> brokers, Racks racks) {
        return !racks.of(request.id()).equals(Racks.of(image).of(request.id()))
                && brokers.stream().noneMatch(broker -> racks.of(broker).isEmpty())
                && racks.sharing(image, brokers) > 0;
    }

    private static Decision<ErrorCode> confirm(ClusterImage image, ControllerRequest.ConfirmSet confirm) {
        if (ClusterRestore.holdsBack(image, confirm.topicId())) {
            return Decision.nothing(ErrorCode.LEADER_NOT_AVAILABLE);
        }
        boolean newest = image.topic(confirm.topicId())
                .filter(topic -> confirm.partition() >= 0
                        && confirm.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(confirm.partition()).version() == confirm.version())
                .orElse(false);
        if (!newest) {
            return Decision.nothing(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.ProducerIdsAllocated(image.nextProducerId()));
        if (confirm.lossAttempt() != ControllerRequest.ConfirmSet.NO_LOSS) {
            records.addAll(PossibleLoss.record(
                    image, confirm.topicId(), confirm.partition(), confirm.lossAttempt(), Restores.count(image)));
        }
        return new Decision<>(records, ErrorCode.NONE);
    }

    private static Decision<Long> allocate(ClusterImage image, int count) {
        if (count <= 0 || Long.MAX_VALUE - count < image.nextProducerId()) {
            return Decision.nothing(-1L);
        }
        return new Decision<>(
                List.of(new MetadataRecord.ProducerIdsAllocated(image.nextProducerId() + count)),
                image.nextProducerId());
    }
}
