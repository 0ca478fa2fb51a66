/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.ConsumerProtocol;
import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.subscription.engine.SubscriptionEngine;
import io.sluice.log.ErrorCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader of a classic group is a client, so its assignment is not trusted. */
class ForeignAssignmentTest implements GroupAccess {
    private final CompletableFuture<GroupRequest<?>> afterSync = new CompletableFuture<>();

    @Override
    @SuppressWarnings("unchecked")
    public <R extends GroupResponse> CompletableFuture<R> ask(GroupRequest<R> request, int timeoutMs) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        if (request instanceof GroupRequest.Join) {
            answer.complete((R)
                    new GroupResponse.Joined(ErrorCode.NONE, 1, "consumer", "range", "other", false, "me", List.of()));
        } else if (request instanceof GroupRequest.Sync) {
            answer.complete((R) new GroupResponse.Synced(
                    ErrorCode.NONE,
                    "consumer",
                    "range",
                    ConsumerProtocol.assignment(Map.of("orders", List.of(0), "salaries", List.of(0)))));
        } else if (request instanceof GroupRequest.FetchOffsets) {
            afterSync.complete(request);
        }
        return answer;
    }

    @Test
    void aTopicThatTheMemberDidNotNameIsIgnored(@TempDir Path folder) throws Exception {
        try (LogRig log = new LogRig(folder, 1)) {
            var engine = new SubscriptionEngine(
                    log,
                    RemoteLogs.NONE,
                    this,
                    SubscriptionSettings.DEFAULTS,
                    new SubscriptionMeters(),
                    log.reads,
                    log.reads);

            engine.subscribe(SubscriptionRequest.of(
                            new StartPosition.Group("g", StartPosition.earliest(), false, "test"), "orders"))
                    .run(log.kit.system());

            assertThat(afterSync.get(90, TimeUnit.SECONDS).toString())
                    .contains("orders")
                    .doesNotContain("salaries");
        }
    }
}
