/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataRecord;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A subscription that began before an engine claimed its topic. */
class ClientSubscriptionsTest {
    private static final String CONFIGS = "__connect_configs";
    private static final SubscriptionEvent EVENT = new SubscriptionEvent.Progress(CONFIGS, 0, 1);
    private static final ActorSystem SYSTEM = ActorSystem.create("subscriptions");

    private volatile ClusterImage image = ClusterImage.EMPTY;

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    private SubscriptionEvent readAfterCreation(boolean internal) {
        var control = (SubscriptionControl) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SubscriptionControl.class}, (self, method, args) -> null);
        Subscriptions node = request -> Source.single(EVENT).mapMaterializedValue(none -> control);
        var events = new ClientSubscriptions(node, () -> image)
                .subscribe(SubscriptionRequest.of(StartPosition.earliest(), CONFIGS));
        var created = new MetadataRecord.TopicCreated(UUID.randomUUID(), CONFIGS, internal, List.of(), Map.of());
        image = image.with(List.of(created), image.offset() + 1);
        return events.runWith(Sink.head(), SYSTEM).toCompletableFuture().join();
    }

    @Test
    void nothingOfTheEnginesTopicIsDelivered() {
        assertThatThrownBy(() -> readAfterCreation(true)).hasMessageContaining("now belongs to an engine");
    }

    @Test
    void aClientsTopicWithThatNameIsRead() {
        assertThat(readAfterCreation(false)).isEqualTo(EVENT);
    }
}
