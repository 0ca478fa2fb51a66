/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.kafka.access.ApiRule;
import io.sluice.kafka.admin.AdminHandlers;
import io.sluice.kafka.api.Api;
import io.sluice.kafka.api.ApiRegistry;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.fetch.FetchHandler;
import io.sluice.kafka.fetch.FetchLimits;
import io.sluice.kafka.group.GroupHandlers;
import io.sluice.kafka.link.HelloHandler;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.offset.OffsetHandlers;
import io.sluice.kafka.produce.ProduceHandler;
import io.sluice.kafka.producer.ProducerHandlers;
import io.sluice.kafka.quota.QuotaHandlers;
import io.sluice.kafka.replica.ForwardHandler;
import io.sluice.kafka.replica.LogReadHandler;
import io.sluice.kafka.replica.ReplicaFetchHandler;
import io.sluice.kafka.sasl.SaslHandlers;
import io.sluice.kafka.share.ShareHandlers;
import io.sluice.kafka.transaction.TransactionHandlers;
import io.sluice.kafka.user.UserHandlers;
import java.util.ArrayList;
import java.util.List;

/** The one list of all APIs. */
final class KafkaApis {
    private KafkaApis() {}

    static ApiRegistry of(HandlerServices services) {
        ApiRegistry[] self = new ApiRegistry[1];
        List<Api> all = new ArrayList<>();
        all.add(new ApiVersionsHandler(services.node(), () -> self[0]));
        all.add(new ProduceHandler(services));
        all.add(new FetchHandler(services, FetchLimits.of(services.node().settings())));
        all.add(new HelloHandler(services));
        all.add(new ReplicaFetchHandler(
                services, ReplicaFetchLimits.of(services.node().settings())));
        all.add(new LogReadHandler(
                services, ReplicaFetchLimits.of(services.node().settings())));
        all.add(ForwardHandler.ofAppends(
                services, ReplicaFetchLimits.of(services.node().settings())));
        all.add(ForwardHandler.ofCalls(
                services, ReplicaFetchLimits.of(services.node().settings())));
        all.addAll(OffsetHandlers.of(services));
        all.addAll(ProducerHandlers.of(services));
        all.addAll(AdminHandlers.of(services));
        all.addAll(SaslHandlers.of());
        all.addAll(UserHandlers.of(services));
        all.addAll(QuotaHandlers.of(services));
        all.addAll(GroupHandlers.of(services));
        all.addAll(ShareHandlers.of(services));
        all.addAll(TransactionHandlers.of(services));
        all.replaceAll(api -> ApiRule.enforce(api, services.node()));
        self[0] = new ApiRegistry(all);
        return self[0];
    }
}
