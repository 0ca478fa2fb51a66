/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.backup.cut.CutRequest.Step;
import io.sluice.log.backup.PinnedLog;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cuts of backups on one node, as their coordinator and as a leader of partitions. Thread-safe; only {@link #take} blocks. */
public final class Cuts {
    private static final Logger LOG = LoggerFactory.getLogger(Cuts.class);
    private static final int ATTEMPTS_MAX = 7;

    /** It doubles each time, so that the attempts outlast a failover. */
    private static final long FIRST_BACKOFF_MS = 250;

    final CutCalls calls;

    private final Node node;
    private final ServiceContext context;
    private final Participant participant;
    private final Map<Long, CutAttempt> coordinated = new ConcurrentHashMap<>();

    /**
     * Removes the pins that an earlier process has left. A node has one instance.
     *
     * @param pauseMax writes resume after this time, whatever the coordinator does
     */
    public Cuts(Node node, ServiceContext context, Duration pauseMax) {
        this.node = node;
        this.context = context;
        this.participant = new Participant(context, pauseMax, this::renew);
        this.calls = new CutCalls(context, this::serve);
    }

    /**
     * Takes a cut, on the controller's node. Call {@link #release} when it is uploaded.
     *
     * @param serial higher than that of all earlier cuts
     * @throws IOException all attempts have failed; the message has the last reason
     */
    public Cut take(long serial) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return attempt(serial, attempt, calls::ask);
            } catch (IOException failure) {
                if (attempt == ATTEMPTS_MAX || node.controllerId() != node.id()) {
                    throw failure;
                }
                LOG.info("the backup could not capture all partitions, and tries again: {}", failure.getMessage());
                TimeUnit.MILLISECONDS.sleep(FIRST_BACKOFF_MS << (attempt - 1));
            }
        }
    }

    Cut attempt(long serial, int number, CutAttempt.Calls nodes) throws IOException, InterruptedException {
        CutAttempt attempt = new CutAttempt(new CutId(node.id(), serial, number), node, context, nodes);
        coordinated.put(serial, attempt);
        try {
            return attempt.run();
        } catch (IOException | InterruptedException | RuntimeException failure) {
            release(serial);
            throw failure;
        }
    }

    /** Removes the pins of a cut that this node has taken, on all nodes. They do so by themselves if this node is gone. */
    public void release(long serial) {
        CutAttempt attempt = coordinated.remove(serial);
        if (attempt != null) {
            attempt.release();
        }
    }

    /** Whether this node has pins of the cut. */
    public boolean holds(long serial) {
        return participant.cut(serial).isPresent();
    }

    /** A log that this node has in the cut; empty after the release. Close it to free its disk space earlier. */
    public Optional<PinnedLog> pinned(long serial, UUID topicId, int partition) {
        return participant.cut(serial).flatMap(cut -> cut.pinned(new ReplicaKey(topicId, partition)));
    }

    private CompletableFuture<Void> renew(CutId cut) {
        return calls.ask(cut.coordinator(), new CutRequest(Step.RENEW, cut));
    }

    private CompletableFuture<?> serve(CutRequest request) {
        if (request.step() != Step.RENEW) {
            return participant.serve(request);
        }
        CutAttempt attempt = coordinated.get(request.cut().serial());
        return attempt != null && attempt.id.equals(request.cut())
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new IOException("the backup has ended"));
    }
}
