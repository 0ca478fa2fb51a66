/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.WakeupException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice consume TOPIC}: the records of a topic to stdout, up to its present end or, with {@code --follow}, for ever. */
@Command(name = "consume", description = "Print the records of a topic.")
public final class ConsumeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Connection connection;

    @Mixin
    private Encodings encodings;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic to read.")
    private String topic;

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "Where to start: " + Position.SYNTAX
                    + ". Default: earliest. With --group: the group's committed offset, or earliest if there is none.")
    private String from;

    @Option(
            names = "--last",
            paramLabel = "N",
            description = "Print only the last N records of all partitions, in the order of their time.")
    private Integer last;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep running and print new records as they arrive.")
    private boolean follow;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            split = ",",
            description = "Read only these partitions, separated by commas.")
    private List<Integer> partitions;

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "Stop after N records.")
    private long limit = Long.MAX_VALUE;

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Read as a member of this consumer group, and commit the offsets of what was printed.")
    private String group;

    @Option(
            names = "--isolation",
            paramLabel = "LEVEL",
            description =
                    "read_committed (default) leaves out open and aborted transactions; read_uncommitted prints them too.")
    private String isolation;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "value",
            description =
                    "value (default), json, or a template: {partition} {offset} {timestamp} {time} {key} {value} {headers}.")
    private String format;

    @Option(
            names = "--json",
            description = "Print each record as a line of JSON (--format json). produce --format json reads it back.")
    private boolean json;

    private final Map<TopicPartition, OffsetAndMetadata> written = new HashMap<>();
    private PartitionOffsets bounds;
    private Map<TopicPartition, Long> highWatermarks = Map.of();
    private long records;

    @Override
    public Integer call() throws Exception {
        validate();
        RecordFormat formatted = decoding(format());
        Map<TopicPartition, Long> starts = starts();
        if (follow) {
            noteOpenTransactions();
        }
        CountDownLatch closed = new CountDownLatch(1);
        Consumer<byte[], byte[]> consumer = connection.consumer(settings());
        Thread interrupt = new Thread(() -> wakeAndWait(consumer, closed), "interrupt");
        Runtime.getRuntime().addShutdownHook(interrupt);
        OutputStream out = new BufferedOutputStream(System.out, 1 << 16);
        try (consumer;
                ProgressLine progress = ProgressLine.besideOutput()) {
            start(consumer, starts);
            runUntilInterrupted(consumer, formatted, out, progress);
            progress.finish(plural(records, "record") + " from " + topic);
        } catch (TopicAuthorizationException denied) {
            throw CommandFailure.denied("READ", "topic " + topic);
        } catch (GroupAuthorizationException denied) {
            throw CommandFailure.denied("READ", "group " + denied.groupId());
        } catch (InconsistentGroupProtocolException other) {
            throw CommandFailure.failed(
                    "group " + group
                            + " is in use by Kafka Streams, a queue or consumers with another assignor: choose another --group",
                    other);
        } finally {
            closed.countDown();
            forget(interrupt);
        }
        if (!follow && records < limit) {
            noteOpenTransactions();
        }
        return 0;
    }

    private void noteOpenTransactions() {
        OpenTransactions.note(highWatermarks, bounds.end()).ifPresent(this::warn);
    }

    private void warn(String line) {
        spec.commandLine().getErr().println("sluice: " + line);
    }

    private void runUntilInterrupted(
            Consumer<byte[], byte[]> consumer, RecordFormat formatted, OutputStream out, ProgressLine progress)
            throws IOException {
        try {
            run(consumer, formatted, out, progress);
        } catch (WakeupException interrupted) {
            commit(consumer);
        } finally {
            // A schema can be out of reach in the middle of a batch, and closing commits the records before it.
            flush(out);
        }
    }

    private void run(Consumer<byte[], byte[]> consumer, RecordFormat formatted, OutputStream out, ProgressLine progress)
            throws IOException {
        if (last != null) {
            print(LastRecords.read(last, consumer, bounds, connection.timeout()), formatted, out);
            if (!flush(out) || !follow) {
                return;
            }
        }
        Reading reading = follow
                ? Reading.endless(consumer, connection.timeout())
                : Reading.upTo(bounds.end(), consumer, connection.timeout());
        while (records < limit && !reading.isDone()) {
            print(reading.next(), formatted, out);
            if (!flush(out)) {
                return;
            }
            commit(consumer);
            if (progress.due()) {
                progress.show(plural(records, "record") + " from " + topic);
            }
        }
    }

    private void print(List<ConsumerRecord<byte[], byte[]>> found, RecordFormat formatted, OutputStream out)
            throws IOException {
        for (ConsumerRecord<byte[], byte[]> record : found) {
            if (records == limit) {
                return;
            }
            formatted.write(record, out);
            records++;
            written.put(
                    new TopicPartition(record.topic(), record.partition()),
                    new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
        }
    }

    /** Returns false if the output takes no more, as with {@code consume ... | head}. */
    private boolean flush(OutputStream out) throws IOException {
        out.flush();
        if (System.out.checkError()) {
            // Closing the consumer would commit records that nobody has received.
            written.clear();
            return false;
        }
        return true;
    }

    private void start(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> starts) {
        if (group == null) {
            consumer.assign(starts.keySet());
            starts.forEach(consumer::seek);
        } else {
            consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
                    commit(consumer);
                }

                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> assigned) {}
            });
        }
    }

    private void commit(Consumer<byte[], byte[]> consumer) {
        if (group != null && !written.isEmpty()) {
            consumer.commitSync(Map.copyOf(written));
            written.clear();
        }
    }

    private void validate() {
        if (group != null && (partitions != null || from != null || last != null)) {
            throw CommandFailure.usage("--group decides what is read: leave out "
                    + (partitions != null
                            ? "--partition"
                            : (from != null ? "--from" : "--last") + " (sluice groups reset moves a group)"));
        }
        if (last != null && from != null) {
            throw CommandFailure.usage("--last and --from can't be combined");
        }
        if (last != null && last < 1) {
            throw CommandFailure.usage("--last: must be at least 1");
        }
    }

    /** Where to start; sets the bounds. */
    private Map<TopicPartition, Long> starts() throws Exception {
        try (Admin admin = connection.admin()) {
            List<TopicPartition> wanted = TopicsCommand.partitions(connection, admin, topic, partitions);
            if (isolation() == IsolationLevel.READ_COMMITTED) {
                highWatermarks = PartitionOffsets.highWatermarks(connection, admin, wanted);
            }
            bounds = PartitionOffsets.of(connection, admin, wanted, isolation());
            Position position = GroupsCommand.position("--from", from == null ? "earliest" : from);
            return position instanceof Position.Latest
                    ? bounds.end()
                    : PartitionOffsets.at(connection, admin, wanted, position);
        } catch (TopicAuthorizationException denied) {
            throw CommandFailure.denied("READ", "topic " + topic);
        }
    }

    private IsolationLevel isolation() {
        String level = isolation != null
                ? isolation
                : connection.configured().getOrDefault("isolation.level", "read_committed");
        try {
            return IsolationLevel.valueOf(level.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            throw CommandFailure.usage((isolation != null ? "--isolation" : "isolation.level in --client-config")
                    + ": must be read_committed or read_uncommitted, not " + level);
        }
    }

    private RecordFormat format() {
        try {
            return RecordFormat.of(json ? "json" : format);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage("--format: " + e.getMessage());
        }
    }

    private RecordFormat decoding(RecordFormat plain) {
        Set<RecordPart> parts = encodings.withSchema();
        if (parts.isEmpty()) {
            return plain;
        }
        SchemaDecoder decoder = new SchemaDecoder(parts, encodings.schemas(connection), this::warn);
        return json || format.equals("json") ? decoder.asJson() : decoder.before(plain);
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new HashMap<>();
        settings.put("enable.auto.commit", false);
        settings.put("isolation.level", isolation().toString());
        settings.put("auto.offset.reset", "earliest");
        settings.put("allow.auto.create.topics", false);
        settings.put("max.poll.records", 10_000);
        settings.put("fetch.max.bytes", 64 << 20);
        settings.put("max.partition.fetch.bytes", 8 << 20);
        if (group != null) {
            settings.put("group.id", group);
        }
        return settings;
    }

    private static void wakeAndWait(Consumer<byte[], byte[]> consumer, CountDownLatch closed) {
        consumer.wakeup();
        try {
            if (!closed.await(5, TimeUnit.SECONDS)) {
                System.err.println("sluice: the consumer did not close within 5 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException alreadyStopping) {
            // the hook is what ended us
        }
    }
}
