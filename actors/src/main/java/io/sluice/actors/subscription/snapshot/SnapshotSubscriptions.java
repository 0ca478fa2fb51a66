/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.javadsl.Source;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.GraphStageLogic;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.RangeReader;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import java.util.UUID;

/** Adds {@link StartPosition.Snapshot} to the subscriptions of a node, and passes all other requests on. Thread-safe. */
public final class SnapshotSubscriptions implements Subscriptions {
    final Subscriptions log;
    final RecordDecoder decoder;
    final Tables tables;

    public SnapshotSubscriptions(Subscriptions log, SnapshotContext context) {
        this(log, RecordDecoder.NONE, new Tables(log.internal(), context));
    }

    private SnapshotSubscriptions(Subscriptions log, RecordDecoder decoder, Tables tables) {
        this.log = log;
        this.decoder = decoder;
        this.tables = tables;
    }

    @Override
    public Source<SubscriptionEvent, SubscriptionControl> subscribe(SubscriptionRequest request) {
        return request.from() instanceof StartPosition.Snapshot
                ? Source.fromGraph(new Stage(request))
                : log.subscribe(request);
    }

    @Override
    public Subscriptions decoding(RecordDecoder other) {
        return other.equals(decoder) ? this : new SnapshotSubscriptions(log.decoding(other), other, tables);
    }

    @Override
    public Subscriptions internal() {
        return new SnapshotSubscriptions(log.internal(), decoder, tables);
    }

    @Override
    public ReaderMemory memory() {
        return log.memory();
    }

    @Override
    public RangeReader reader(UUID topicId, PartitionName partition) {
        return log.reader(topicId, partition);
    }

    private final class Stage
            extends AbstractGraphStageWithMaterializedValue<SourceShape<SubscriptionEvent>, SubscriptionControl> {
        private final SubscriptionRequest request;
        private final SourceShape<SubscriptionEvent> shape = SourceShape.of(Outlet.create("snapshot"));

        Stage(SubscriptionRequest request) {
            this.request = request;
        }

        @Override
        public SourceShape<SubscriptionEvent> shape() {
            return shape;
        }

        @Override
        public Pair<GraphStageLogic, SubscriptionControl> createLogicAndMaterializedValuePair(Attributes attributes) {
            SnapshotLogic logic = new SnapshotLogic(SnapshotSubscriptions.this, request, shape);
            return Pair.create(logic, logic.control);
        }
    }
}
