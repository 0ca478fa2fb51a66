/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import io.sluice.log.tier.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Stores each line of a partition once, however many tasks try. A commit has three steps:
 *
 * <ol>
 *   <li>A conditional write puts the next offset and the new files into the checkpoint. This alone decides.
 *   <li>The files are written under their names. Any task may repeat that, because their bytes are fixed.
 *   <li>A conditional write removes them from the checkpoint.
 * </ol>
 *
 * <p>Design note: the bytes travel twice, because a successor could not make the same files again from a topic that
 * has been compacted, and nobody can stop the late upload of an old task.
 */
record PartitionFiles(ObjectStore store, TopicPartition partition, String topicId) {
    /** Keeps a commit short if timestamps are scattered. The other lines go into the next one. */
    static final int FILES_PER_COMMIT_MAX = 256;

    /** Takes the place of the topic's id in the checkpoint of a partition whose offsets went back. */
    private static final String REWOUND = "rewound";

    private static final int CONFLICTS_MAX = 20;
    private static final DateTimeFormatter HOUR = DateTimeFormatter.ofPattern("'dt='uuuu-MM-dd'/hour='HH", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private record Stored(Checkpoint checkpoint, String version) {}

    /** Stores the first lines that are new, usually all. Returns the offset below which all lines are in files. */
    long commit(Collection<Line> lines) throws IOException {
        for (int conflicts = 0; ; conflicts++) {
            try {
                Stored last = publish(load());
                requireTopic(last.checkpoint().topicId());
                Checkpoint next = pack(lines, last.checkpoint().nextOffset());
                if (!next.files().isEmpty()) {
                    publish(replace(next, last.version()));
                }
                return next.nextOffset();
            } catch (ObjectStore.ConflictException e) {
                if (conflicts == CONFLICTS_MAX) {
                    throw new IOException(e.getMessage() + " again and again. Give each connector its own prefix");
                }
            }
        }
    }

    void requireTopic(String id) {
        if (REWOUND.equals(id)) {
            throw rewound();
        } else if (!topicId.equals(id)) {
            throw otherHistory(
                    "The topic " + partition.topic() + " was created again, or its files are from another cluster");
        }
    }

    /** Returns the failure, which later tasks repeat. They would skip the new records that have stored offsets. */
    ConnectException markRewound() {
        ConnectException failure = rewound();
        try {
            Stored last = publish(load());
            if (topicId.equals(last.checkpoint().topicId())) {
                replace(new Checkpoint(REWOUND, last.checkpoint().nextOffset(), Map.of()), last.version());
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    private ConnectException rewound() {
        return otherHistory(
                "The offsets of " + partition + " went back, so the topic was created again or has lost records");
    }

    private ConnectException otherHistory(String reason) {
        return new ConnectException("%s. Delete the connector, move %s out of %s, and create the connector again"
                .formatted(reason, folder(), store));
    }

    private Stored load() throws IOException {
        try {
            ObjectStore.Versioned object = store.get(checkpointKey(), 0);
            return new Stored(
                    Checkpoint.decode(object.bytes()).orElseThrow(() -> otherHistory(checkpointKey() + " is damaged")),
                    object.version());
        } catch (ObjectStore.NoSuchObjectException first) {
            return replace(new Checkpoint(topicId, 0, Map.of()), null);
        }
    }

    private Stored publish(Stored stored) throws IOException {
        Checkpoint checkpoint = stored.checkpoint();
        if (checkpoint.files().isEmpty()) {
            return stored;
        }
        for (Map.Entry<String, ByteBuffer> file : checkpoint.files().entrySet()) {
            store.put(folder() + file.getKey(), ObjectStore.Content.of(file.getValue()));
        }
        return replace(new Checkpoint(checkpoint.topicId(), checkpoint.nextOffset(), Map.of()), stored.version());
    }

    private Stored replace(Checkpoint checkpoint, String version) throws IOException {
        return new Stored(checkpoint, store.replace(checkpointKey(), checkpoint.encode(), version));
    }

    private Checkpoint pack(Collection<Line> lines, long fromOffset) throws IOException {
        Map<Long, List<Line>> hours = new TreeMap<>();
        long nextOffset = fromOffset;
        for (Line line : lines) {
            if (hours.size() == FILES_PER_COMMIT_MAX && !hours.containsKey(line.hour())) {
                break;
            } else if (line.offset() >= fromOffset) {
                hours.computeIfAbsent(line.hour(), hour -> new ArrayList<>()).add(line);
                nextOffset = line.offset() + 1;
            }
        }
        Map<String, ByteBuffer> files = new LinkedHashMap<>();
        for (List<Line> ofHour : hours.values()) {
            files.put(fileName(ofHour.get(0)), compress(ofHour));
        }
        return new Checkpoint(topicId, nextOffset, files);
    }

    private static ByteBuffer compress(List<Line> lines) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            for (Line line : lines) {
                out.write(line.json());
            }
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private String fileName(Line first) {
        String hour = HOUR.format(Instant.EPOCH.plus(Duration.ofHours(first.hour())));
        return String.format(Locale.ROOT, "%s/%d-%020d.jsonl.gz", hour, partition.partition(), first.offset());
    }

    /** By Hadoop's convention, readers skip a name that begins with an underscore. */
    private String checkpointKey() {
        return folder() + "_checkpoint-" + partition.partition();
    }

    /** A folder store has no names that begin with a dot. */
    private String folder() {
        return partition.topic().replaceFirst("^\\.", "%2E") + "/";
    }
}
