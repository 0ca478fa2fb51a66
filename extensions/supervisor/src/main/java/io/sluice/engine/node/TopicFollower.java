/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.node;

import akka.actor.typed.ActorSystem;
import akka.stream.KillSwitches;
import akka.stream.RestartSettings;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Sink;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.cluster.Node;
import io.sluice.cluster.security.EngineResources;
import java.time.Duration;
import java.util.function.Consumer;

/** Reads what is committed in a topic of an engine, so that the node knows without the engine whether it is needed. */
public final class TopicFollower {
    private final Node node;
    private final ActorSystem<?> system;
    private final String topic;
    private final SharedKillSwitch stop;

    public TopicFollower(Node node, ActorSystem<?> system, String topic) {
        this.node = node;
        this.system = system;
        this.topic = topic;
        this.stop = KillSwitches.shared(topic);
    }

    /** Whether the engine has ever started in this cluster. */
    public boolean hasTopic() {
        return node.metadata().topic(topic).filter(EngineResources::owns).isPresent();
    }

    /** Call it once, when the topic exists. After a failure it begins again with the first record. */
    public void follow(Consumer<SubscriptionEvent> reader) {
        SubscriptionRequest all = SubscriptionRequest.of(StartPosition.earliest(), topic);
        RestartSettings backoff = RestartSettings.create(Duration.ofSeconds(1), Duration.ofSeconds(30), 0);
        RestartSource.withBackoff(backoff, () -> node.subscriptions().internal().subscribe(all))
                .via(stop.flow())
                .to(Sink.foreach(reader::accept))
                .run(system);
    }

    public void close() {
        stop.shutdown();
    }
}
