/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.node;

import akka.stream.KillSwitches;
import akka.stream.RestartSettings;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Sink;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.cluster.metadata.EngineTopics;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Reads what is committed in a topic of an engine, so that the node knows without the engine whether it is needed. */
public final class TopicFollower {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Node node;
    private final ServiceContext context;
    private final String topic;
    private final SharedKillSwitch stop;
    private final AtomicBoolean following = new AtomicBoolean();

    public TopicFollower(Node node, ServiceContext context, String topic) {
        this.node = node;
        this.context = context;
        this.topic = topic;
        this.stop = KillSwitches.shared(topic);
    }

    /** Whether the engine has ever started in this cluster. */
    public boolean hasTopic() {
        return node.metadata().topic(topic).filter(EngineTopics::isOwned).isPresent();
    }

    /** As soon as the engine has claimed the topic, reads it and repeats {@code check}. A node without HTTP runs no engine, and only reads. */
    public void start(Service.Scheduler scheduler, Consumer<SubscriptionEvent> reader, Runnable check) {
        Runnable followIfClaimed = () -> {
            if (!following.get() && hasTopic() && following.compareAndSet(false, true)) {
                follow(reader);
                if (node.settings().http().isPresent()) {
                    scheduler.every(CHECK_INTERVAL, check);
                }
            }
        };
        context.images().subscribe(image -> followIfClaimed.run());
        followIfClaimed.run();
    }

    /** After a failure it begins again with the first record. */
    private void follow(Consumer<SubscriptionEvent> reader) {
        SubscriptionRequest all = SubscriptionRequest.of(StartPosition.earliest(), topic);
        RestartSettings backoff = RestartSettings.create(Duration.ofSeconds(1), Duration.ofSeconds(30), 0);
        RestartSource.withBackoff(backoff, () -> node.subscriptions().internal().subscribe(all))
                .via(stop.flow())
                .to(Sink.foreach(reader::accept))
                .run(context.system());
    }

    public void close() {
        stop.shutdown();
    }
}
