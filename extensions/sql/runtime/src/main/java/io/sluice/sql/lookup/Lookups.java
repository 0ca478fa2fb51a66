/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.lookup;

import io.sluice.schemas.client.RegistryClientException;
import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.broker.Pool;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.run.Resources;
import io.sluice.sql.run.RowErrors;
import io.sluice.sql.source.Source;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers lookups: those on a table from its local copy, and those on a stream from its topic. Thread-safe. */
public final class Lookups {
    private static final Logger LOG = LoggerFactory.getLogger(Lookups.class);
    private static final Duration IDLE = Duration.ofHours(1);
    private static final Duration TURN = Duration.ofMillis(200);

    /** Within this time the node ends the lookups whose readers have stalled. */
    private static final Duration SLOT_WAIT = Duration.ofSeconds(5);

    private static final int COPIES_KEPT = 100;
    private static final int LATEST_TOPICS = 8;

    private final Resources resources;
    private final Limits limits;
    private final Semaphore slots;
    private final Pool<List<Object>, TableCopy> copies = new Pool<>(IDLE, COPIES_KEPT, TableCopy::close);

    public Lookups(Resources resources) {
        this.resources = resources;
        this.limits = resources.limits();
        this.slots = new Semaphore(limits.get(Limit.LOOKUPS), true);
    }

    /** Sees every record that was committed before this call. */
    public void run(Plan plan, OptionalLong limit, Caller caller, Problems problems, Consumer<Object[]> rows) {
        Source source = plan.sources().get(0);
        TopicDescription topic = caller.require(AclOperation.READ, source.topic());
        inSlot(() -> {
            Deadline deadline = Deadline.after(Duration.ofMillis(limits.get(Limit.LOOKUP_TIMEOUT_MS)));
            Lookup lookup = new Lookup(plan, resources.formats(caller.login()), limits, problems);
            AtomicLong left = new AtomicLong(limit.orElse(Long.MAX_VALUE));
            Predicate<Object[]> each = row -> {
                requireTime(deadline, "Ask for a key, or add LIMIT");
                if (left.get() > 0) {
                    lookup.select(row).ifPresent(selected -> {
                        left.decrementAndGet();
                        rows.accept(selected);
                    });
                }
                return left.get() > 0;
            };
            if (source.isTable()) {
                readTable(plan, topic, caller, deadline, each);
            } else {
                readStream(lookup, topic, caller, deadline, each);
            }
        });
    }

    /** Few requests may take long at once, so that the others get one of the node's connections. */
    public void inSlot(Runnable work) {
        if (!awaitSlot()) {
            throw new RequestException(
                    Reason.LIMIT, "Too many lookups run on this node: " + limits.describe(Limit.LOOKUPS));
        }
        try {
            work.run();
        } finally {
            slots.release();
        }
    }

    private boolean awaitSlot() {
        try {
            return limits.get(Limit.LOOKUPS) > 0 && slots.tryAcquire(SLOT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Users share a copy, which has the login of the first, unless their rights to schemas could give them other rows. */
    private void readTable(
            Plan plan, TopicDescription topic, Caller caller, Deadline deadline, Predicate<Object[]> each) {
        Source table = plan.sources().get(0);
        boolean hasSchemas =
                table.key().format().hasSchemas() || table.value().format().hasSchemas();
        resources.state().loadRocksDb();
        copies.values().forEach(copy -> copy.retireIfChanged(topic));
        copies.closeIdle(TableCopy::isObsolete);
        copies.use(
                List.of(table, topic.topicId(), topic.partitions().size(), hasSchemas ? caller.principal() : ""),
                () -> new TableCopy(
                        table,
                        new Lookup(
                                plan, resources.formats(caller.login()), limits, new RowErrors(resources.rowErrors())),
                        topic,
                        client(caller),
                        resources.state(),
                        limits),
                copy -> {
                    if (!caller.ends(topic).map(copy::hasReached).orElse(false) && !copy.catchUp(deadline)) {
                        throw timedOut("This node is still copying " + table.name() + ". Try again");
                    }
                    copy.read(KeyCondition.keys(plan), each);
                    return null;
                });
    }

    private void readStream(
            Lookup lookup, TopicDescription topic, Caller caller, Deadline deadline, Predicate<Object[]> each) {
        List<TopicPartition> partitions = Client.partitions(topic);
        try (KafkaConsumer<byte[], byte[]> consumer = Connection.reader(client(caller))) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (true) {
                consumer.pause(partitions.stream()
                        .filter(partition -> consumer.position(partition) >= ends.get(partition))
                        .toList());
                if (consumer.paused().size() == partitions.size()) {
                    return;
                }
                requireTime(deadline, "Add LIMIT, or follow the stream with EMIT CHANGES");
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(TURN)) {
                    boolean isBefore =
                            record.offset() < ends.get(new TopicPartition(record.topic(), record.partition()));
                    if (isBefore
                            && !lookup.read(record)
                                    .flatMap(Lookup.Entry::row)
                                    .map(each::test)
                                    .orElse(true)) {
                        return;
                    }
                }
            }
        }
    }

    private Map<String, Object> client(Caller caller) {
        return resources.clients().connection().ofJob(caller.login(), Names.SESSION);
    }

    private void requireTime(Deadline deadline, String advice) {
        if (deadline.hasPassed()) {
            throw timedOut(advice);
        }
    }

    private RequestException timedOut(String advice) {
        return new RequestException(
                Reason.LIMIT,
                "The lookup takes too many milliseconds: " + limits.describe(Limit.LOOKUP_TIMEOUT_MS) + ". " + advice);
    }

    /** Keeps the copies close to their topics, also one whose first lookup has given up. One thread calls it. */
    public void follow() {
        boolean behind;
        do {
            copies.closeIdle(TableCopy::isObsolete);
            AtomicBoolean any = new AtomicBoolean();
            copies.forEach(copy -> {
                try {
                    if (!copy.catchUp(Deadline.after(TURN))) {
                        any.set(true);
                    }
                    copy.check();
                } catch (KafkaException | SqlException | RegistryClientException e) {
                    LOG.info("A copy of a table can't follow its topic: {}", e.toString());
                }
            });
            behind = any.get();
        } while (behind);
    }

    public int running() {
        return limits.get(Limit.LOOKUPS) - slots.availablePermits();
    }

    /** The ids of the topics that were looked up last. The node sends their ends with each request. */
    public List<UUID> latestTopics() {
        List<TableCopy> all = copies.values();
        return all.stream()
                .skip(Math.max(0, all.size() - LATEST_TOPICS))
                .map(TableCopy::topicId)
                .toList();
    }

    public int copies() {
        return copies.size();
    }
}
