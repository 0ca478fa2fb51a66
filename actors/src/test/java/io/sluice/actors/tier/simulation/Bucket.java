/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.simulation.Violation;
import io.sluice.log.AbortedBatches;
import io.sluice.log.batch.Batch;
import io.sluice.log.file.LogFiles;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import io.sluice.log.tier.Trailer;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;

/** The objects as they really are. Every change is checked when it takes effect. */
final class Bucket {
    static final TopicPartition PARTITION = new TopicPartition(new UUID(1, 1), "tiered", 0);

    final MemoryStore store = new MemoryStore();

    /** Reads them without faults. */
    final PartitionObjects objects;

    private final World world;
    private final History history;
    private final Set<String> everListed = new HashSet<>();
    private Map<String, Manifest.Entry> listed = Map.of();
    private Manifest manifest = Manifest.EMPTY;

    Bucket(World world, History history) {
        this.world = world;
        this.history = history;
        this.objects = new PartitionObjects(tier(store, Runnable::run), PARTITION.topicId(), 1, PARTITION.partition());
    }

    /** What a node has for tiering, with a cache of its own. */
    Tier tier(ObjectStore access, Executor threads) {
        Weather weather = world.weather;
        return new Tier(
                access,
                logs(new SimulatedDisk(world), Runnable::run),
                new Tier.Settings(
                        Path.of("cache"),
                        1 << 20,
                        () -> Long.MAX_VALUE,
                        () -> Long.MAX_VALUE,
                        weather.chunkBytes,
                        weather.pageEntries),
                new Tier.Threads(threads, threads, threads));
    }

    /** Producers never expire, so that they can be compared. */
    LogContext logs(LogFiles files, Executor background) {
        return LogContext.of(
                files,
                world,
                background,
                new LogLimits(1 << 20, 1_000, () -> Long.MAX_VALUE, 1_000, 0, Long.MAX_VALUE));
    }

    Manifest manifest() {
        return manifest;
    }

    void put(String key, ByteBuffer bytes) throws IOException {
        world.note("      store has", key);
        store.put(key, ObjectStore.Content.of(bytes));
        if (listed.containsKey(key)) {
            requireContent(listed.get(key));
        }
    }

    void delete(String key) {
        world.note("      store deletes", key);
        Violation.unless(!listed.containsKey(key), "%s is deleted while the manifest lists it", key);
        if (store.peek(key) != null) {
            world.count(everListed.contains(key) ? Occurrence.DELETED_OBJECT : Occurrence.DELETED_ORPHAN);
        }
        store.delete(key);
    }

    String replace(ByteBuffer bytes, String version) throws IOException {
        String key = objects.manifestKey();
        String next;
        try {
            next = store.replace(key, bytes.duplicate(), version);
        } catch (ObjectStore.ConflictException conflict) {
            world.count(Occurrence.CONFLICT);
            throw conflict;
        }
        Manifest before = manifest;
        manifest = Manifest.decode(bytes.duplicate(), key);
        world.note("      store has", this);
        Violation.unless(
                manifest.epoch() >= before.epoch()
                        && manifest.startOffset() >= before.startOffset()
                        && manifest.endOffset() >= before.endOffset(),
                "the manifest goes back from %s to %s",
                before,
                manifest);
        history.requireDeletable(manifest.startOffset(), "the manifest");
        requireListed();
        world.countIf(manifest.epoch() > before.epoch(), Occurrence.CLAIM);
        world.countIf(manifest.startOffset() > before.startOffset(), Occurrence.START_MOVED_IN_THE_MANIFEST);
        world.countIf(manifest.startOffset() > before.endOffset(), Occurrence.START_PASSED_THE_TIERED_END);
        world.countIf(pages(manifest) > pages(before), Occurrence.FOLD);
        world.countIf(
                pages(manifest) < pages(before) && manifest.startOffset() == before.startOffset(), Occurrence.UNFOLD);
        return next;
    }

    private static long pages(Manifest manifest) {
        return manifest.entries().stream().filter(one -> one.name().isPage()).count();
    }

    /** The listed objects exist, and cover the log from its start to the tiered end without gaps or overlaps. */
    private void requireListed() throws IOException {
        Map<String, Manifest.Entry> all = new HashMap<>();
        long next = manifest.entries().isEmpty()
                ? manifest.startOffset()
                : Math.min(manifest.startOffset(), manifest.entries().get(0).baseOffset());
        for (Manifest.Entry entry : manifest.entries()) {
            list(entry, all);
            for (Manifest.Entry segment : entry.name().isPage() ? objects.page(entry.name()) : List.of(entry)) {
                list(segment, all);
                Violation.unless(segment.baseOffset() == next, "%s is listed at offset %d", segment.name(), next);
                next = segment.endOffset();
            }
        }
        Violation.unless(next == manifest.endOffset(), "the objects end at %d in %s", next, this);
        listed = all;
    }

    private void list(Manifest.Entry entry, Map<String, Manifest.Entry> all) throws IOException {
        String key = objects.key(entry.name());
        if (all.put(key, entry) == null && !listed.containsKey(key)) {
            Violation.unless(store.peek(key) != null, "the manifest lists %s, which does not exist", key);
            world.countIf(everListed.add(key) && !entry.name().isPage(), Occurrence.UPLOAD);
            requireContent(entry);
        }
    }

    private void requireContent(Manifest.Entry entry) throws IOException {
        if (entry.name().isPage()) {
            return;
        }
        Trailer trailer = objects.trailer(entry);
        AbortedBatches aborted = new AbortedBatches(trailer.aborted());
        world.countIf(!trailer.aborted().isEmpty(), Occurrence.UPLOAD_WITH_ABORTED_RECORDS);
        long next = entry.baseOffset();
        for (Batch batch : Batch.in(store.peek(objects.key(entry.name())).limit((int) entry.bytes()))) {
            Violation.unless(
                    batch.baseOffset() <= next && next <= batch.lastOffset(), "%s lacks offset %d", entry.name(), next);
            history.requireCommitted(batch, aborted, entry.name());
            next = batch.lastOffset() + 1;
        }
        Violation.unless(next == entry.endOffset(), "%s ends at offset %d", entry.name(), next);
    }

    List<String> orphans() {
        return store.keys().stream()
                .filter(key -> !listed.containsKey(key) && !key.equals(objects.manifestKey()))
                .toList();
    }

    @Override
    public String toString() {
        return "manifest of epoch " + manifest.epoch() + ", " + manifest.startOffset() + " to " + manifest.endOffset()
                + " " + manifest.entries().stream().map(Manifest.Entry::name).toList();
    }
}
