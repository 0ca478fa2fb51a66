/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.kafka.api.RequestContext;
import io.sluice.node.Node;
import io.sluice.security.quota.QuotaType;
import io.sluice.security.quota.Quotas;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Accounts for the partitions that one request creates or deletes: in the client's quota (KIP-599) and in the audit log. */
final class TopicMutations {
    static final String OVER_QUOTA = "The quota controller_mutation_rate is exceeded. Retry after the throttle time.";

    private final Quotas quotas;
    private final MetadataImage before;
    private final RequestContext context;
    private final String user;
    private final boolean strict;
    private final boolean validateOnly;
    private final Map<String, Integer> charged = new HashMap<>();
    private boolean anyRefused;

    /** @param strict whether a client over its quota is refused; otherwise it is served and then paused */
    TopicMutations(Node node, RequestContext context, boolean strict, boolean validateOnly) {
        this.quotas = node.quotas();
        this.before = node.metadata();
        this.context = context;
        this.user = context.session().principal().quotaUser();
        this.strict = strict;
        this.validateOnly = validateOnly;
    }

    /** Charges for the partitions of one topic, or returns false if the topic must be refused. */
    boolean admit(String topic, int partitions) {
        if (validateOnly || partitions <= 0) {
            return true;
        }
        if (strict && isOverQuota()) {
            anyRefused = true;
            return false;
        }
        charge(partitions);
        charged.put(topic, partitions);
        return true;
    }

    /** Sends the admitted topics to the controller, if there are any, and pauses the client if necessary. */
    <T> CompletionStage<List<TopicResult>> submit(
            List<T> topics, Function<List<T>, CompletionStage<List<TopicResult>>> controller) {
        CompletionStage<List<TopicResult>> stage =
                topics.isEmpty() ? completedFuture(List.of()) : controller.apply(topics);
        return stage.thenApply(results -> {
            settle(results);
            if (!validateOnly && (anyRefused || !strict)) {
                context.throttle(pause());
            }
            return results;
        });
    }

    /** Audits the controller's results. A topic that it has refused costs nothing. */
    void settle(List<TopicResult> results) {
        if (validateOnly) {
            return;
        }
        for (TopicResult result : results) {
            // A deletion that failed or timed out has only an id.
            String name = result.name() != null
                    ? result.name()
                    : before.topic(result.id())
                            .map(TopicInfo::name)
                            .orElse(result.id().toString());
            int partitions = charged.getOrDefault(name, 0);
            ChangeAudit.write(context, result.error(), "topic " + name + ", " + partitions + " partition(s)");
            if (!ChangeAudit.mayTakeEffect(result.error())) {
                charge(-partitions);
            }
        }
    }

    boolean isOverQuota() {
        return pause() > 0;
    }

    private void charge(int partitions) {
        quotas.record(QuotaType.MUTATION, user, context.clientId(), partitions);
    }

    private int pause() {
        return quotas.pause(QuotaType.MUTATION, user, context.clientId());
    }
}
