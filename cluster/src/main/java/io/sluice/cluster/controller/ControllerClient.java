/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.cluster.metadata.QueueCreation;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclFilter;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.quota.QuotaChange;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** The controller as the protocols see it: asks it, then waits until what it decided holds on this node. */
public final class ControllerClient implements Controller {
    private static final int ADMIN_TIMEOUT_MS = 30_000;
    private static final int CATCH_UP_TIMEOUT_MS = 5_000;

    private final ControllerAccess access;
    private final MetadataPublisher images;
    private final Leaderships leaderships;

    private final InstantSource clock;

    public ControllerClient(
            ControllerAccess access, MetadataPublisher images, Leaderships leaderships, InstantSource clock) {
        this.clock = clock;
        this.access = access;
        this.images = images;
        this.leaderships = leaderships;
    }

    @Override
    public CompletionStage<List<TopicResult>> createTopics(List<NewTopic> topics, boolean validateOnly, int timeoutMs) {
        ControllerRequest.CreateTopics request = new ControllerRequest.CreateTopics(topics, validateOnly);
        CompletionStage<List<TopicResult>> decided = ask(request, timeoutMs);
        return validateOnly ? decided : decided.thenCompose(results -> served(results, timeoutMs));
    }

    @Override
    public CompletionStage<TopicResult> internalTopic(InternalTopic topic, int timeoutMs) {
        return ask(new ControllerRequest.CreateInternalTopic(topic.topic()), timeoutMs)
                .thenCompose(result -> served(List.of(result), timeoutMs))
                .thenApply(results -> results.get(0));
    }

    @Override
    public CompletionStage<List<TopicResult>> deleteTopics(List<UUID> topics, int timeoutMs) {
        return ask(new ControllerRequest.DeleteTopics(topics), timeoutMs);
    }

    @Override
    public CompletionStage<List<TopicResult>> createPartitions(
            List<NewPartitions> topics, boolean validateOnly, int timeoutMs) {
        CompletionStage<List<TopicResult>> decided =
                ask(new ControllerRequest.CreatePartitions(topics, validateOnly), timeoutMs);
        return validateOnly ? decided : decided.thenCompose(results -> served(results, timeoutMs));
    }

    @Override
    public CompletionStage<List<ConfigResult>> alterConfigs(List<ConfigChange> changes, boolean validateOnly) {
        List<ConfigChange> marked = changes.stream()
                .map(change -> QueueCreation.marked(change, images.image(), clock.millis()))
                .toList();
        return ask(new ControllerRequest.AlterConfigs(marked, validateOnly), ADMIN_TIMEOUT_MS);
    }

    @Override
    public CompletionStage<List<PartitionResult>> alterReassignments(
            List<ReassignmentChange> changes, boolean factorMayChange, int timeoutMs) {
        return ask(new ControllerRequest.AlterReassignments(changes, factorMayChange), timeoutMs);
    }

    @Override
    public CompletionStage<Outcome> unregisterBroker(int brokerId, int timeoutMs) {
        return ask(new ControllerRequest.UnregisterBroker(brokerId), timeoutMs);
    }

    @Override
    public CompletionStage<Outcome> raiseLevel(short level, boolean validateOnly, int timeoutMs) {
        return ask(new ControllerRequest.RaiseLevel(level, validateOnly), timeoutMs);
    }

    @Override
    public CompletionStage<Outcome> addVoter(int id, int timeoutMs) {
        return new VoterChangeCall(this, images, timeoutMs).run(id, true);
    }

    @Override
    public CompletionStage<Outcome> removeVoter(int id, int timeoutMs) {
        return new VoterChangeCall(this, images, timeoutMs).run(id, false);
    }

    @Override
    public CompletionStage<Outcome> setFeature(
            ClusterFeature feature, short version, boolean allowDowngrade, boolean validateOnly, int timeoutMs) {

        return ask(new ControllerRequest.SetFeature(feature, version, allowDowngrade, validateOnly), timeoutMs);
    }

    @Override
    public CompletionStage<Outcome> createAcls(List<Acl> acls) {
        return ask(new ControllerRequest.CreateAcls(acls), ADMIN_TIMEOUT_MS);
    }

    @Override
    public CompletionStage<AclsDeleted> deleteAcls(List<AclFilter> filters) {
        return ask(new ControllerRequest.DeleteAcls(filters), ADMIN_TIMEOUT_MS);
    }

    @Override
    public CompletionStage<List<Outcome>> alterUsers(List<UserChange> changes) {
        return ask(new ControllerRequest.AlterUsers(changes), ADMIN_TIMEOUT_MS);
    }

    @Override
    public CompletionStage<Outcome> alterQuotas(List<QuotaChange> changes, int timeoutMs) {
        return ask(new ControllerRequest.AlterQuotas(changes), timeoutMs);
    }

    @Override
    public CompletionStage<Outcome> logOut(Identity session, long nowMs, int timeoutMs) {
        return ask(new ControllerRequest.LogOut(session, nowMs), timeoutMs);
    }

    @Override
    public CompletionStage<Outcome> revoke(SubjectId subject, long nowMs, long lifetimeMs, int max, int timeoutMs) {
        return ask(new ControllerRequest.Revoke(subject, nowMs, lifetimeMs, max), timeoutMs);
    }

    @Override
    public CompletionStage<Long> allocateProducerIds(int count) {
        return ask(new ControllerRequest.AllocateProducerIds(count), ADMIN_TIMEOUT_MS);
    }

    /**
     * Completes with true when this node has all metadata that was committed before the call. Only a write proves that the
     * controller has not been replaced, and using up a producer id is the most harmless one.
     */
    public CompletionStage<Boolean> catchUp() {
        return ask(new ControllerRequest.AllocateProducerIds(1), CATCH_UP_TIMEOUT_MS)
                .thenApply(id -> id >= 0);
    }

    /** Completes when the answer holds in this node's image, or with a refusal when the time is over. */
    public <R> CompletionStage<R> ask(ControllerRequest<R> request, int timeoutMs) {
        CompletableFuture<R> answer = access.ask(request, timeoutMs)
                .thenCompose(given -> images.atLeast(given.offset()).thenApply(image -> given.value()))
                .toCompletableFuture();
        return answer.completeOnTimeout(
                request.refused(ErrorCode.REQUEST_TIMED_OUT, "the controller did not answer in time"),
                Math.max(1, timeoutMs),
                TimeUnit.MILLISECONDS);
    }

    /** Waits, at most so long, until every partition of the topics that were made serves; they are made in any case. */
    private CompletionStage<List<TopicResult>> served(List<TopicResult> results, int timeoutMs) {
        CompletableFuture<?>[] serving = results.stream()
                .filter(result -> result.error() == ErrorCode.NONE)
                .map(result ->
                        leaderships.settled(result.id(), result.partitions()).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture<Void> all = CompletableFuture.allOf(serving);
        if (all.isDone()) {
            return CompletableFuture.completedFuture(results);
        }
        return all.completeOnTimeout(null, Math.max(1, timeoutMs), TimeUnit.MILLISECONDS)
                .thenApply(nothing -> results);
    }
}
