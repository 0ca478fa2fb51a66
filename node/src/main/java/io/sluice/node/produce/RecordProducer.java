/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.leadership.ClusterView;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.retention.Expiry;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.UserText;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Puts records into the partitions of topics, wherever those are led and however the records came. Any thread. */
public final class RecordProducer {
    private final ClusterView node;
    private final Leaders leaders;
    private final ProducerLookups lookups;
    private final RestartChecks restarts;
    private final Executor background;
    private final TopicConfigs configs;
    private final InstantSource clock;

    /** Records without a key take turns with the partitions, a request at a time. */
    private final AtomicInteger turn = new AtomicInteger();

    /** To look a topic's configuration up takes longer than to write a record. */
    private volatile KnownConfigs known = new KnownConfigs(null);

    /** What topics take, as one state of the metadata says. */
    private static final class KnownConfigs {
        private final MetadataImage image;
        private final Map<UUID, LogConfig> byTopic = new ConcurrentHashMap<>();

        /** @param image null for none */
        private KnownConfigs(MetadataImage image) {
            this.image = image;
        }
    }

    /** @param background for work that takes long */
    public RecordProducer(
            ClusterView node, Leaders leaders, ProducerLookups lookups, Executor background, InstantSource clock) {
        this.node = node;
        this.leaders = leaders;
        this.lookups = lookups;
        this.restarts = new RestartChecks(node, leaders, background);
        this.background = background;
        this.configs = new TopicConfigs(node.settings());
        this.clock = clock;
    }

    /**
     * The topic of a name, if the client may write to it.
     *
     * @param action for the audit log
     * @throws ProduceException if the client lacks the right, or the topic is missing or internal
     */
    public TopicInfo writable(Access access, String action, String name) {
        require(access, action, Operation.WRITE, Resource.topic(name));
        return writable(name);
    }

    static void require(Access access, String action, Operation operation, Resource resource) {
        if (access.isUndecided(operation, resource)) {
            throw new ProduceException(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, Access.UNDECIDED);
        } else if (!access.check(action, operation, resource)) {
            ErrorCode error = switch (resource.type()) {
                case GROUP -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
                case TRANSACTIONAL_ID -> ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
                default -> ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            };
            throw new ProduceException(error, access.denial(operation, resource));
        }
    }

    /** For a client whose right has been checked. */
    TopicInfo writable(String name) {
        TopicInfo topic = topic(name);
        if (topic.internal() || node.internalTopics().owns(topic)) {
            throw new ProduceException(
                    ErrorCode.POLICY_VIOLATION, "Only the broker itself writes to " + topic.name() + ".");
        }
        return topic;
    }

    TopicInfo topic(String name) {
        return node.metadata()
                .topic(name)
                .orElseThrow(() -> new ProduceException(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic " + UserText.quoted(name) + "."));
    }

    /**
     * Finds the partitions of records, and writes nothing yet.
     *
     * @param topic from {@link #writable(Access, String, String)}
     * @param producer null if the records have no sequence numbers
     * @throws ProduceException if one of the partitions does not exist, or has no leader
     */
    public ProduceRequest prepare(TopicInfo topic, List<ProducerRecord> records, ProducerIdentity producer) {
        if (producer instanceof IdempotentProducer named) {
            ProduceRequest request = ProduceRequest.of(
                    partition -> writer(
                            topic,
                            partition,
                            leader -> named.mayRestart()
                                    ? new NamedAppend(leader, named, isGapless(topic), background)
                                    : leader.writer()),
                    topic,
                    records,
                    named,
                    named.keyless(topic.partitions().size()),
                    batchBytesMax(topic),
                    clock.millis());
            restarts.of(topic, named, records).ifPresent(request::require);
            return request;
        }
        int keyless = records.stream().anyMatch(ProducerRecord::goesAnywhere) ? keyless(topic) : 0;
        return prepare(topic, records, producer, keyless);
    }

    /**
     * For a producer that never restarts, so that a used number means a retry.
     *
     * @param keyless the partition of records that have no key and name none
     */
    ProduceRequest prepare(TopicInfo topic, List<ProducerRecord> records, ProducerIdentity producer, int keyless) {
        return ProduceRequest.of(
                partition -> writer(topic, partition, Leaders.Leader::writer),
                topic,
                records,
                producer,
                keyless,
                batchBytesMax(topic),
                clock.millis());
    }

    /** For records that name one partition. They are never cut into batches, so a retry is the same even if the topic's limit changes. */
    ProduceRequest prepareOneBatch(TopicInfo topic, List<ProducerRecord> records, IdempotentProducer producer) {
        return ProduceRequest.of(
                partition -> leaders.of(topic, partition).writer(),
                topic,
                records,
                producer,
                0,
                Long.MAX_VALUE,
                clock.millis());
    }

    private ProduceRequest.Writer writer(
            TopicInfo topic, int partition, Function<Leaders.Leader, ProduceRequest.Writer> writers) {
        Leaders.Leader leader = leaders.of(topic, partition);
        return new ExpiryCheck(topic.name(), Expiry.of(config(topic)), leader.lookups(), background)
                .before(writers.apply(leader));
    }

    /** Takes a client's own batches for a partition that this node leads. */
    public PartitionSink sink(TopicInfo topic, PartitionHandle leader) {
        return new ExpiryCheck(topic.name(), Expiry.of(config(topic)), lookup -> lookUp(leader, lookup), background)
                .before(PartitionSink.of(leader), clock.millis());
    }

    private static boolean isGapless(TopicInfo topic) {
        return topic.partitions().size() == 1;
    }

    /**
     * Asks all partitions where a named producer continues.
     *
     * @param topic from {@link #writable(Access, String, String)}
     * @param producer with a number that it is known to have reached
     * @return fails, as the call itself may, with a {@link ProduceException} if a partition cannot tell
     */
    public CompletionStage<ProducerPosition> position(TopicInfo topic, IdempotentProducer producer, int timeoutMs) {
        ProducerLookup lookup =
                new ProducerLookup(ProducerLookup.Kind.REPEATS, producer.id(), isGapless(topic), timeoutMs, List.of());
        List<CompletableFuture<ProducerLookup.Result>> results = new ArrayList<>();
        for (PartitionInfo partition : topic.partitions()) {
            Leaders.Leader leader = leaders.of(topic, partition.partition());
            results.add(leader.lookups().apply(lookup).toCompletableFuture());
        }
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(all -> ProducerPosition.of(
                        producer, results.stream().map(CompletableFuture::join).toList()));
    }

    /** Answers for a partition that this node leads. The stage never fails. */
    public CompletionStage<ProducerLookup.Result> lookUp(PartitionHandle leader, ProducerLookup lookup) {
        return lookups.answer(leader, lookup);
    }

    /** Largest batch that a topic takes. */
    public long batchBytesMax(TopicInfo topic) {
        LogConfig config = config(topic);
        return Math.min(config.maxMessageBytes(), config.segmentBytes());
    }

    private LogConfig config(TopicInfo topic) {
        MetadataImage image = node.metadata();
        KnownConfigs current = known;
        if (current.image != image) {
            current = new KnownConfigs(image);
            known = current;
        }
        LogConfig config = current.byTopic.get(topic.id());
        if (config == null) {
            // The topic may be that of an earlier image.
            TopicInfo now = image.topic(topic.name())
                    .filter(same -> same.id().equals(topic.id()))
                    .orElse(topic);
            config = configs.effective(image, now);
            current.byTopic.put(topic.id(), config);
        }
        return config;
    }

    /** One that is led here, if there is one. */
    private int keyless(TopicInfo topic) {
        List<Integer> here = topic.partitions().stream()
                .map(PartitionInfo::partition)
                .filter(partition -> node.leader(topic.id(), partition) != null)
                .toList();
        return here.isEmpty() ? 0 : here.get(Math.floorMod(turn.getAndIncrement(), here.size()));
    }
}
