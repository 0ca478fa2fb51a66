/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupType;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.group.GroupFeatures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Asks the coordinators of this node. */
final class Coordinators {
    private final Node node;

    Coordinators(Node node) {
        this.node = node;
    }

    /** The stage never fails. */
    <R extends GroupResponse> CompletionStage<R> ask(GroupRequest<R> request) {
        Optional<R> refusal = refusal(request);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        CompletableFuture<R> answer = new CompletableFuture<>();
        node.groups().submit(request, answer::complete);
        return answer;
    }

    /**
     * Asks what may wait for other members. Whoever cancels the stage waits no longer, and the coordinator knows it.
     *
     * @param response what becomes of the answer
     */
    <R extends GroupResponse, T> CompletionStage<T> await(GroupRequest<R> request, Function<R, T> response) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        Consumer<R> reply = answer::complete;
        node.groups().submit(request, reply);
        CompletableFuture<T> result = answer.thenApply(response);
        CompletableFuture<T> unused = result.whenComplete((given, failure) -> {
            if (result.isCancelled()) {
                node.groups().abandon(request, reply);
            }
        });
        return result;
    }

    /** Passes a heartbeat on, unless its version requires the client to choose a member id and it has none. */
    CompletionStage<Assigned> heartbeat(EpochHeartbeat heartbeat, boolean needsMemberId) {
        if (needsMemberId && heartbeat.memberId().isEmpty()) {
            return refuse(heartbeat, ErrorCode.INVALID_REQUEST, "MemberId can't be empty.");
        }
        return ask(heartbeat);
    }

    /** Answers with the error, unless the whole protocol is disabled. */
    <R extends GroupResponse> CompletionStage<R> refuse(GroupRequest<R> request, ErrorCode error, String problem) {
        return CompletableFuture.completedFuture(refusal(request).orElse(request.failed(error, problem)));
    }

    /** Describes consumer or share groups, and converts each answer together with its group id. */
    <T> CompletionStage<List<T>> describe(
            List<String> groupIds, GroupType type, BiFunction<String, EpochGroupDescribed, T> convert) {
        List<DescribeEpochGroup> wanted = groupIds.stream()
                .distinct()
                .map(id -> new DescribeEpochGroup(id, type))
                .toList();
        return askAll(wanted).thenApply(answers -> {
            List<T> groups = new ArrayList<>();
            for (int i = 0; i < wanted.size(); i++) {
                groups.add(convert.apply(wanted.get(i).groupId(), answers.get(i)));
            }
            return groups;
        });
    }

    /** Several groups at once; the answers are in the order of the requests. */
    <R extends GroupResponse> CompletionStage<List<R>> askAll(List<? extends GroupRequest<R>> requests) {
        List<CompletableFuture<R>> answers = new ArrayList<>(requests.size());
        for (GroupRequest<R> request : requests) {
            answers.add(ask(request).toCompletableFuture());
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
    }

    private <R extends GroupResponse> Optional<R> refusal(GroupRequest<R> request) {
        return GroupFeatures.refusalOfKafkaClient(request, node.metadata(), node.settings());
    }

    GroupCoordinators node() {
        return node.groups();
    }
}
