/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.log.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Asks for one change of the voters until it is in force. The controller keeps no state for it, so it may move in between. */
final class VoterChangeCall {
    private static final int RETRY_MS = 100;
    private static final String NO_ANSWER = "The controller did not answer. Check that a majority of the voters runs.";

    private final ControllerClient controller;
    private final MetadataPublisher images;
    private final long deadlineNanos;

    VoterChangeCall(ControllerClient controller, MetadataPublisher images, int timeoutMs) {
        this.controller = controller;
        this.images = images;
        this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    /** Begins with a harmless write. A node that died unnoticed can't fetch it, and so does not count as caught up. */
    CompletionStage<Outcome> run(int id, boolean votes) {
        return controller
                .ask(new ControllerRequest.AllocateProducerIds(1), remainingMs())
                .thenCompose(written -> written < 0 ? timedOut(NO_ANSWER) : begin(images.image(), id, votes));
    }

    private CompletionStage<Outcome> begin(ClusterImage image, int id, boolean votes) {

        int version = image.voters().map(ReplicaSet::version).orElse(0);
        return ask(new ControllerRequest.ChangeVoter(id, votes, version, image.offset()), NO_ANSWER);
    }

    /** @param obstacle what to report if the time runs out */
    private CompletionStage<Outcome> ask(ControllerRequest.ChangeVoter request, String obstacle) {
        if (remainingMs() <= 0) {
            return timedOut(obstacle);
        }
        return controller.ask(request, remainingMs()).thenCompose(outcome -> {
            if (outcome.error() == VoterChanges.PENDING) {
                return askLater(request, outcome.message());
            } else if (outcome.error() == ErrorCode.NOT_CONTROLLER || outcome.error() == ErrorCode.REQUEST_TIMED_OUT) {
                return askLater(request, obstacle);
            }
            return CompletableFuture.completedFuture(outcome);
        });
    }

    private CompletionStage<Outcome> askLater(ControllerRequest.ChangeVoter request, String obstacle) {
        return new CompletableFuture<Void>()
                .completeOnTimeout(null, RETRY_MS, TimeUnit.MILLISECONDS)
                .thenCompose(paused -> ask(request, obstacle));
    }

    private int remainingMs() {
        return (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()));
    }

    private static CompletionStage<Outcome> timedOut(String message) {
        return CompletableFuture.completedFuture(new Outcome(ErrorCode.REQUEST_TIMED_OUT, message));
    }
}
