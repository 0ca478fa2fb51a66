/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Connects {@link Buffers} to Connect. If the store fails, so does the task, and the node restarts it. */
public final class FilesSinkTask extends SinkTask {
    /** The store creates this folder with its first write, which is that of the validation. */
    private static final String MARKER = ".work";

    private final LineFormat format = new LineFormat();
    private ObjectStore store;
    private Admin admin;
    private Buffers buffers;

    @Override
    public String version() {
        return new FilesSinkConnector().version();
    }

    @Override
    public void start(Map<String, String> values) {
        var settings = new FilesSettings(values);
        store = settings.openStore(settings.getInt(FilesSettings.TIMEOUT));
        settings.folder().ifPresent(this::requireMarker);
        admin = Admin.create(settings.originalsWithPrefix("sluice.admin."));
        buffers = new Buffers(
                store,
                this::topicIds,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                settings.getInt(FilesSettings.INTERVAL),
                settings.getInt(FilesSettings.BUFFER));
    }

    /** A share that is not mounted looks like a new folder, and records written there would be hidden by the mount. */
    private void requireMarker(Path folder) {
        try {
            // A store that has seen the marker once fails whenever it is gone.
            store.list("_probe/", "");
        } catch (IOException e) {
            throw new ConnectException(FilesSettings.explain(e));
        }
        if (!Files.isDirectory(folder.resolve(MARKER))) {
            throw new ConnectException("The folder " + folder + " lacks the sink's marker " + MARKER
                    + ". Mount it on this node. If it is the right folder, create the folder " + MARKER + " in it");
        }
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        buffers.open(partitions);
    }

    /** Connect also calls this without records, at the latest after the timeout. */
    @Override
    public void put(Collection<SinkRecord> records) {
        try {
            for (SinkRecord record : records) {
                buffers.add(
                        new TopicPartition(record.originalTopic(), record.originalKafkaPartition()), format.of(record));
            }
            buffers.flush().forEach(context::offset);
            context.timeout(Math.max(1, buffers.untilDueMs()));
        } catch (IOException e) {
            // Users see only the root cause, so this line must be it.
            throw new ConnectException(FilesSettings.explain(e));
        }
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> consumed) {
        return buffers.committable(consumed);
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        buffers.close(partitions);
    }

    @Override
    public void stop() {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
        if (store != null) {
            store.close();
        }
    }

    private Map<String, String> topicIds(Set<String> topics) {
        Map<String, String> ids = new HashMap<>();
        admin.describeTopics(topics).topicNameValues().forEach((topic, answer) -> {
            try {
                TopicDescription description =
                        answer.toCompletionStage().toCompletableFuture().join();
                ids.put(topic, description.topicId().toString());
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw new ConnectException("The id of the topic " + topic + " can't be read: " + e.getMessage());
                }
            }
        });
        return ids;
    }
}
