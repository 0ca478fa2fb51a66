/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.kafka.link.LinkContext;
import io.sluice.kafka.link.LinksByBroker;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.node.produce.ProducerLookup;
import io.sluice.node.produce.RemoteAppends;
import io.sluice.node.produce.RemoteAppends.Append;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

/** Appends to other brokers by their Kafka listeners: {@link ForwardedAppends} for each. */
final class LinkAppends implements RemoteAppends {
    static final AppendAnswer STOPPING =
            AppendAnswer.unsent(ErrorCode.NOT_LEADER_OR_FOLLOWER, "This node is stopping: use another one.");

    record Metrics(Counter appends, Counter refused, Counter failures, LongAdder pendingBytes) {}

    private final LinksByBroker<ForwardedAppends> links;

    LinkAppends(LinkContext context, MeterRegistry meters) {
        Metrics metrics = new Metrics(
                Counter.builder("sluice.remote.appends")
                        .description("appends forwarded to other brokers")
                        .register(meters),
                Counter.builder("sluice.remote.appends.refused")
                        .description("appends refused because too many were waiting ("
                                + ReplicaFetchLimits.APPENDS_MAX_BYTES + ")")
                        .register(meters),
                Counter.builder("sluice.remote.appends.failures")
                        .description("times that a link for appends could not be opened, or broke")
                        .register(meters),
                new LongAdder());
        Gauge.builder("sluice.remote.appends.pending", metrics.pendingBytes()::sum)
                .baseUnit("bytes")
                .description("bytes of forwarded appends that have no answer yet")
                .register(meters);
        this.links = new LinksByBroker<>(
                context, broker -> new ForwardedAppends(broker, context, metrics), ForwardedAppends::close);
    }

    @Override
    public CompletionStage<AppendResult> append(int broker, ReplicaKey key, Append append) {
        return call(broker, key, append).thenApply(AppendAnswer::result);
    }

    @Override
    public CompletionStage<ProducerLookup.Result> lookUp(int broker, ReplicaKey key, ProducerLookup lookup) {
        return call(broker, key, lookup).thenApply(AppendAnswer::lookupResult);
    }

    private CompletionStage<AppendAnswer> call(int broker, ReplicaKey key, Call call) {
        return links.use(broker, link -> link.call(key, call))
                .orElseGet(() -> CompletableFuture.completedFuture(STOPPING));
    }

    void forget(int broker) {
        links.forget(broker);
    }

    void close() {
        links.close();
    }
}
