/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.client;

import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.deliver.Delivery;
import io.sluice.mqtt.feed.Feed;
import io.sluice.mqtt.publish.Publisher;
import io.sluice.mqtt.session.SessionAccess;
import io.sluice.mqtt.session.SessionRequest;
import io.sluice.mqtt.session.SessionResponse;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the connections of one thread share.
 *
 * @param clock the time of day, as in the timestamps of records
 * @param producerIds returns an id that has never been used
 */
public record NodeParts(
        Feed feed,
        Publisher publisher,
        SessionAccess sessions,
        MqttLimits limits,
        MqttMetrics metrics,
        ReaderMemory memory,
        Executor thread,
        InstantSource clock,
        Supplier<UUID> producerIds)
        implements Delivery.Surroundings {
    /** The response arrives on the connection's thread, unless the request is cancelled. */
    CompletableFuture<SessionResponse> ask(SessionRequest request, Consumer<SessionResponse> then) {
        CompletableFuture<SessionResponse> response = sessions.ask(request);
        var unused = response.thenAccept(answer -> thread.execute(() -> then.accept(answer)));
        return response;
    }
}
