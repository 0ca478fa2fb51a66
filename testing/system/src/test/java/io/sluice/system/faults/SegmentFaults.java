/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.cluster.TestNode;
import io.sluice.testing.LiveFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** Damages segments of one node, in any topic, also in the internal ones and the metadata. */
record SegmentFaults(TestNode node, Random random) {
    private static final int SEGMENTS = 6;

    /** Enough for the repairs to last until the kill. */
    private static final int MANY_SEGMENTS = 40;

    private static final int LENGTH_AT = 8;
    private static final int LENGTH_END = 12;

    /** Fetch sends unchecked bytes, and a consumer notices a change only from here on. */
    private static final int CRC_AT = 17;

    private static final String SCRUB = "/v1/scrub";
    private static final Duration WITHIN = Duration.ofMinutes(2);

    @FunctionalInterface
    private interface Change {
        void make(Path segment) throws IOException;
    }

    void changeBytes() {
        damage(SEGMENTS, this::changeByte);
    }

    void lose() {
        damage(SEGMENTS, Files::delete);
    }

    void shorten() {
        damage(SEGMENTS, this::cut);
    }

    /** Starts the node, and kills it as soon as the first segment is back. */
    void shortenAndInterruptRepair() {
        Map<Path, Long> sizes = new HashMap<>();
        damage(MANY_SEGMENTS, segment -> {
            cut(segment);
            // The metadata is repaired before any other log is open.
            if (!segment.toString().contains("metadata")) {
                sizes.put(segment, Files.size(segment));
            }
        });
        node.launch();
        await("a segment of " + node + " is repaired")
                .atMost(WITHIN)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> grown(sizes) > 0);
        node.kill();
        System.out.printf("%s is killed after %d of %d repairs%n", node, grown(sizes), sizes.size());
    }

    private static long grown(Map<Path, Long> sizes) {
        return sizes.entrySet().stream()
                .filter(size -> size.getKey().toFile().length() > size.getValue())
                .count();
    }

    /** Has all nodes check their logs, and waits until none has damage. */
    static void awaitRepairs(TestNode asked) {
        await("all nodes scrub")
                .atMost(WITHIN)
                .ignoreExceptions()
                .until(() -> asked.post(SCRUB, "{}").required("missing").isEmpty());
        await("all damage is repaired").atMost(WITHIN).ignoreExceptions().untilAsserted(() -> {
            JsonNode report = asked.get(SCRUB);
            assertThat(report.required("missing")).isEmpty();
            assertThat(report.required("nodes")).allSatisfy(one -> {
                assertThat(one.requiredAt("/check/running").asBoolean()).isFalse();
                assertThat(one.required("unchecked")).isEmpty();
                assertThat(one.required("damage")).isEmpty();
            });
        });
    }

    private void damage(int count, Change change) {
        List<Path> segments = LiveFiles.below(node.data()).stream()
                .filter(file -> file.getFileName().toString().matches("[0-9]+[.]log")
                        && file.toFile().length() > 0)
                .sorted()
                .collect(Collectors.toCollection(ArrayList::new));
        assertThat(segments).as("segments of %s", node).isNotEmpty();
        Collections.shuffle(segments, random);
        for (Path segment : segments.subList(0, Math.min(count, segments.size()))) {
            try {
                change.make(segment);
            } catch (NoSuchFileException evicted) {
                // A running node has deleted it meanwhile.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void cut(Path segment) throws IOException {
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(random.nextLong(file.size()));
        }
    }

    /** Spares the later half, of which the other nodes may have no copy yet. */
    private void changeByte(Path segment) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
        List<Integer> starts = new ArrayList<>();
        for (int at = 0; at + LENGTH_END <= bytes.limit(); at += LENGTH_END + bytes.getInt(at + LENGTH_AT)) {
            starts.add(at);
        }
        if (starts.size() > 1) {
            int batch = random.nextInt(starts.size() / 2);
            int at = random.nextInt(starts.get(batch) + CRC_AT, starts.get(batch + 1));
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.wrap(new byte[] {(byte) ~bytes.get(at)}), at);
            }
        }
    }
}
