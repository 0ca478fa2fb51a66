/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Feed.Subscriber;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The shell around a {@link FeedCore}: it runs the readers, asks the leaders, and tells the time. */
final class FeedActor extends AbstractOnMessageBehavior<FeedActor.Command> implements FeedCore.Ports {
    sealed interface Command {}

    record Change(FeedCore.Change change) implements Command {}

    record Leave(Subscriber subscriber) implements Command {}

    enum Wake implements Command {
        TICK,
        DRAINED
    }

    private record Read(LogFollower from, SubscriptionEvent event, Runnable done) implements Command {}

    private record Loaded(SubscriptionEvent event, Runnable done) implements Command {}

    private record End(PartitionId partition, Long offset) implements Command {}

    /** What the actor shares with the threads that use the feed. */
    record Shared(
            RouteHistory history,
            RoutedSpans spans,
            RetainedTable table,
            FeedPositions positions,
            FeedMeters meters,
            CompletableFuture<Void> loaded) {}

    private final ActorRef<Command> self;
    private final Node node;
    private final Subscriptions subscriptions;
    private final InstantSource steadyClock;
    private final InstantSource wallClock;
    private final Shared shared;
    private final FeedCore core;
    private final RetainedLoader loader;
    private final Map<PartitionId, LogFollower> followers = new HashMap<>();

    private FeedActor(
            ActorContext<Command> actor,
            Node node,
            ServiceContext context,
            NodeRoutes routes,
            MqttLimits limits,
            Shared shared) {
        super(actor);
        this.self = actor.getSelf();
        this.node = node;
        this.subscriptions = node.subscriptions().internal();
        this.steadyClock = context.steadyClock();
        this.wallClock = context.options().clock();
        this.shared = shared;
        this.core = new FeedCore(this, shared.history().routing(), shared.table(), shared.positions(), shared.meters());
        this.loader = new RetainedLoader(
                node,
                context,
                routes,
                limits,
                shared.table(),
                partition -> follow(
                        partition,
                        NodeFeed.TOPIC.topic(),
                        0,
                        (from, event, done) -> self.tell(new Loaded(event, done))),
                this::onCheckpoint);
    }

    static Behavior<Command> create(
            Node node, ServiceContext context, NodeRoutes routes, MqttLimits limits, Shared shared) {
        return Behaviors.setup(actor -> new FeedActor(actor, node, context, routes, limits, shared));
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        // This also stops the reader of a deleted topic before it can pass on records of a new topic with the same
        // name.
        core.route(shared.history().routing());
        if (command instanceof Read read) {
            if (read.from().equals(followers.get(read.from().partition()))) {
                core.accept(read.from().partition(), read.event(), read.done());
            }
        } else if (command instanceof Change change) {
            core.change(change.change(), steadyClock.millis());
        } else if (command instanceof End end) {
            core.answered(end.partition(), end.offset());
        } else if (command instanceof Leave leave) {
            core.leave(leave.subscriber());
        } else if (command instanceof Loaded loaded) {
            loaded.done().run();
            loader.accept(loaded.event());
        } else if (command == Wake.TICK) {
            tick();
        } else {
            core.pump();
        }
        return this;
    }

    private void tick() {
        long nowMs = steadyClock.millis();
        loader.tick(nowMs);
        followers.values().forEach(follower -> follower.tick(nowMs));
        core.tick(nowMs, wallClock.millis());
        core.pump();
    }

    private void onCheckpoint(Checkpoint checkpoint) {
        // The metadata may have caught up with the checkpoint a moment ago.
        core.route(shared.history().routing());
        core.follow(checkpoint);
        shared.spans().checkStarts(checkpoint);
        shared.loaded().complete(null);
    }

    @Override
    public Behavior<Command> onSignal(Signal signal) {
        if (signal instanceof PostStop) {
            loader.stop();
            followers.values().forEach(LogFollower::stop);
        }
        return this;
    }

    private LogFollower follow(PartitionId partition, String topic, long offset, LogFollower.Receiver receiver) {
        return new LogFollower(
                subscriptions,
                getContext().getSystem(),
                partition,
                topic,
                offset,
                receiver,
                shared.meters().readerFailures);
    }

    @Override
    public void read(PartitionId partition, String topic, long offset) {
        followers.put(
                partition,
                follow(partition, topic, offset, (from, event, done) -> self.tell(new Read(from, event, done))));
    }

    @Override
    public void stopReading(PartitionId partition) {
        followers.remove(partition).stop();
    }

    @Override
    public void askEnd(PartitionId partition, String topic) {
        CompletionStage<Long> end = topic == null
                ? CompletableFuture.completedStage(null)
                : node.backlogs().stableEnd(topic, partition.partition());
        end.whenComplete((offset, failure) -> self.tell(new End(partition, offset)));
    }

    @Override
    public void unrouted(PartitionId partition, String topic, long position) {
        shared.spans().checkEnd(partition, topic, position);
    }

    @Override
    public boolean mayBeStale(Routing routing) {
        CompletableFuture<Boolean> asked = shared.history().askForNewer();
        if (asked.isDone() && routing.equals(shared.history().routing())) {
            return false;
        }
        var unused = asked.thenRun(this::wake);
        return true;
    }

    @Override
    public void wake() {
        self.tell(Wake.DRAINED);
    }
}
