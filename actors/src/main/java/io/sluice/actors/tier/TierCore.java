/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import io.sluice.log.LogView;
import io.sluice.log.TierMark;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectName;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Upload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * What the leader of one epoch does with the store: claims the manifest, applies the retention, uploads, and deletes
 * orphans. It has no thread and no clock. Its driver runs one {@link #next step} at a time, and then applies the step's
 * completion or calls {@link #failed}. Not thread-safe.
 */
final class TierCore {
    /** Not to be run: the driver asks the replicas whether this epoch still stands, and then calls {@link #confirmed}. */
    static final TierStep CONFIRM = () -> {
        throw new IllegalStateException("the driver must confirm the epoch itself");
    };

    private static final long SWEEP_INTERVAL_MS = Duration.ofDays(1).toMillis();

    /** So many objects are deleted before the next upload has its turn. */
    private static final int DELETIONS_PER_STEP = 20;

    private final TieredLog log;
    private final PartitionObjects objects;
    private final int epoch;
    private final TierRules rules;
    private final Deque<ObjectName> garbage = new ArrayDeque<>();

    /** Null while the manifest is not known. */
    private PartitionObjects.Stored stored;

    private Upload.Result uploaded;
    private boolean busy;
    private boolean deletes;
    private boolean retentionDue;
    private long askedStart;
    private long confirmedStart;
    private boolean sweepDue = true;
    private boolean sweepsAgain = true;
    private long sweptMs;
    private String stopReason;

    TierCore(TieredLog log, int epoch, TierRules rules) {
        this.log = log;
        this.objects = log.objects(log.mark().generation());
        this.epoch = epoch;
        this.rules = rules;
    }

    int generation() {
        return objects.generation();
    }

    /** Why this leader does nothing more; null while it works. */
    String stopReason() {
        return stopReason;
    }

    /** Time has passed, or the settings have changed. */
    void maintain(long nowMs) {
        retentionDue = true;
        if (sweepsAgain && nowMs - sweptMs >= SWEEP_INTERVAL_MS) {
            // A request of a dead leader can create an object after the sweep that followed the claim.
            sweepDue = true;
            sweepsAgain = false;
        }
    }

    /** Null if there is nothing to do, or a step is under way. It is cheap enough to be asked after every commit. */
    TierStep next(long nowMs) {
        if (busy || stopReason != null) {
            return null;
        }
        TierStep step = plan(log.view(), nowMs);
        busy = step != null;
        return step;
    }

    void confirmed() {
        busy = false;
        confirmedStart = askedStart;
    }

    /** The step has thrown. The driver calls this after a pause. */
    void failed() {
        busy = false;
        sweepDue = true;
        if (rules.forgetsManifestAfterFailure()) {
            stored = null;
        }
    }

    private TierStep plan(LogView view, long nowMs) {
        if (stored == null) {
            // A leader without work leaves the store alone, so a failover causes no burst of requests.
            boolean hasWork = (retentionDue && view.logEndOffset() > 0)
                    || upload(view, Math.max(view.tier().endOffset(), view.localStartOffset())) != null;
            return hasWork ? step(objects::load, this::loaded) : null;
        }
        Manifest manifest = stored.manifest();
        if (!rules.isClaimed(manifest, epoch)) {
            return write(manifest.claimedBy(epoch));
        } else if (uploaded != null && uploaded.entry().baseOffset() == manifest.endOffset()) {
            return write(manifest.plus(uploaded));
        } else if (confirmedStart > manifest.startOffset()) {
            return write(manifest.startingAt(confirmedStart));
        }
        askedStart = Math.max(
                view.logStartOffset(), retentionDue ? TierRetention.start(manifest, view, log.config(), nowMs) : 0);
        if (askedStart > manifest.startOffset()) {
            return CONFIRM; // A leader that is cut off may have an outdated retention.
        }
        TierStep paging = page(manifest);
        if (paging != null) {
            return paging;
        }
        retentionDue = false;
        Upload upload =
                garbage.size() > DELETIONS_PER_STEP && deletesNext() ? null : upload(view, manifest.endOffset());
        return upload != null
                ? step(() -> upload.run(objects, manifest), result -> uploaded = result)
                : clean(manifest, nowMs);
    }

    /** A long list of deletions takes turns with the uploads. */
    private boolean deletesNext() {
        deletes = !deletes;
        return deletes;
    }

    private Upload upload(LogView view, long offset) {
        return log.config().tier().uploads() && offset >= view.localStartOffset()
                ? log.uploadFrom(offset, rules.uploadLimit(view))
                : null;
    }

    /** Retention works on single segments, so a page that becomes the oldest entry is unfolded. */
    private TierStep page(Manifest manifest) {
        PartitionObjects.Stored before = stored;
        List<Manifest.Entry> entries = manifest.entries();
        if (!entries.isEmpty() && entries.get(0).name().isPage()) {
            sweepDue = true;
            return step(
                    () -> objects.replace(
                            before,
                            manifest.replacing(
                                    entries.subList(0, 1),
                                    objects.page(entries.get(0).name()))),
                    this::written);
        }
        List<Manifest.Entry> segments =
                retentionDue ? manifest.toFold(objects.tier().settings().pageEntries()) : List.of();
        if (segments.isEmpty()) {
            return null;
        }
        Manifest.Entry page = manifest.pageOf(segments);
        return step(
                () -> {
                    objects.putPage(page.name(), segments);
                    return objects.replace(before, manifest.replacing(segments, List.of(page)));
                },
                this::written);
    }

    private TierStep clean(Manifest manifest, long nowMs) {
        if (!garbage.isEmpty()) {
            List<ObjectName> names = garbage.stream().limit(DELETIONS_PER_STEP).toList();
            return step(
                    () -> {
                        for (ObjectName name : names) {
                            objects.delete(name);
                        }
                        return names;
                    },
                    deleted -> deleted.forEach(garbage::remove));
        } else if (sweepDue) {
            return step(() -> objects.unlisted(manifest), unlisted -> {
                unlisted.stream().filter(name -> rules.isOrphan(name, manifest)).forEach(garbage::add);
                sweepDue = false;
                sweptMs = nowMs;
            });
        }
        return null;
    }

    private TierStep write(Manifest next) {
        PartitionObjects.Stored before = stored;
        return step(() -> objects.replace(before, next), after -> {
            for (Manifest.Entry entry : before.manifest().entries()) {
                if (entry.endOffset() <= next.startOffset()) {
                    garbage.add(entry.name());
                    sweepDue |= entry.name().isPage();
                }
            }
            written(after);
        });
    }

    private void loaded(PartitionObjects.Stored found) throws IOException {
        Manifest manifest = found.manifest();
        LogView view = log.view();
        long known = Math.max(view.tier().endOffset(), view.localStartOffset());
        if (manifest.epoch() > epoch) {
            stopReason = "a leader of epoch " + manifest.epoch() + " has claimed " + objects.manifestKey();
        } else if (known > view.logStartOffset() && manifest.endOffset() < known) {
            stopReason = "the store had the records below offset " + known + ", but " + objects.manifestKey()
                    + (found.version() == null ? " is missing" : " ends at " + manifest.endOffset());
        } else if (!ManifestMatch.continues(view, manifest)) {
            stopReason = "the log does not have the record before offset " + manifest.endOffset() + " that "
                    + objects.manifestKey() + " ends with; was an old data folder restored?";
        } else {
            learn(found);
        }
    }

    private void written(PartitionObjects.Stored after) throws IOException {
        sweepsAgain = true;
        learn(after);
    }

    /** Only what the store has acknowledged lets the log delete anything. */
    private void learn(PartitionObjects.Stored known) throws IOException {
        stored = known;
        retentionDue = true;
        Manifest manifest = known.manifest();
        log.startAt(manifest.startOffset());
        log.acknowledge(new TierMark(generation(), manifest.endOffset(), manifest.bytes()));
    }

    @FunctionalInterface
    private interface Request<T> {
        T send() throws IOException;
    }

    @FunctionalInterface
    private interface Handler<T> {
        void handle(T answer) throws IOException;
    }

    private <T> TierStep step(Request<T> request, Handler<T> handler) {
        return () -> {
            T answer = request.send();
            return () -> {
                busy = false;
                handler.handle(answer);
            };
        };
    }
}
