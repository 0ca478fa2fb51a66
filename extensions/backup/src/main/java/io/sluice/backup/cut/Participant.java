/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import io.sluice.actors.partition.FolderRemoval;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.backup.cut.CutRequest.Step;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.node.ServiceContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the coordinators of cuts on one node, and keeps only the newest cut. Thread-safe; nothing blocks after the start. */
final class Participant {
    private static final Logger LOG = LoggerFactory.getLogger(Participant.class);
    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(1);

    private final ServiceContext context;
    private final Duration pauseMax;
    private final Function<CutId, CompletableFuture<Void>> renew;
    private final Path folder;
    private volatile NodeCut current;

    /** @param renew asks the coordinator whether it still needs a cut */
    Participant(ServiceContext context, Duration pauseMax, Function<CutId, CompletableFuture<Void>> renew) {
        this.context = context;
        this.pauseMax = pauseMax;
        this.renew = renew;
        this.folder = context.options().dataDirectory().resolve("backup-pins");
        try {
            FolderRemoval.remove(folder);
        } catch (IOException failure) {
            LOG.warn(
                    "could not remove {}, which an unfinished backup has left; delete it: {}",
                    folder,
                    failure.toString());
        }
    }

    Optional<NodeCut> cut(long serial) {
        return Optional.ofNullable(current).filter(cut -> cut.id.serial() == serial);
    }

    synchronized CompletableFuture<?> serve(CutRequest request) {
        if (request.step() == Step.BEGIN) {
            return begin(request.cut());
        } else if (current == null || !current.id.equals(request.cut())) {
            return refusal("it has restarted, or has given up this backup");
        }
        return switch (request.step()) {
            case PREPARE -> prepare(request.partitions());
            case PAUSE -> current.pause();
            case RESUME -> current.resume();
            case CONFIRM -> current.confirm();
            default -> {
                release(current);
                yield CompletableFuture.completedFuture(null);
            }
        };
    }

    private CompletableFuture<Void> begin(CutId id) {
        if (current != null) {
            if (!id.isAfter(current.id)) {
                return refusal("it takes part in a newer backup");
            }
            release(current);
        }
        current = new NodeCut(id, folder.resolve(id.serial() + "-" + id.attempt()), pauseMax);
        renewLater(current);
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> prepare(List<ReplicaKey> partitions) {
        List<PartitionHandle> leaders = new ArrayList<>();
        for (ReplicaKey key : partitions) {
            PartitionHandle leader = context.partitions().leader(key.topicId(), key.partition());
            if (leader == null) {
                String topic = context.images()
                        .image()
                        .topic(key.topicId())
                        .map(TopicInfo::name)
                        .orElse(key.topicId().toString());
                return refusal("it does not lead " + topic + "-" + key.partition());
            }
            leaders.add(leader);
        }
        return current.prepare(leaders);
    }

    private void renewLater(NodeCut cut) {
        context.system()
                .scheduler()
                .scheduleOnce(RENEW_INTERVAL, () -> renew(cut), context.system().executionContext());
    }

    /** Silence is no reason to end a long upload: the cluster removes a coordinator that stays silent. */
    private void renew(NodeCut cut) {
        if (current != cut) {
            return;
        }
        var unused = renew.apply(cut.id).whenComplete((needed, failure) -> {
            if (failure == null || failure.getCause() instanceof TimeoutException) {
                renewLater(cut);
            } else {
                release(cut);
            }
        });
    }

    private synchronized void release(NodeCut cut) {
        if (current == cut) {
            current = null;
            cut.release(context.background());
        }
    }

    private static CompletableFuture<Void> refusal(String reason) {
        return CompletableFuture.failedFuture(new IOException(reason));
    }
}
