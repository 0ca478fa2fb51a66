/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The topic "orders" with an empty snapshot, and then one change for each frame of the client. */
final class FakeTable implements FakeServer.Script {
    /** A table reads without demand, and the TCK leaves some open. Without a pause they would take all cores. */
    private static final long PAUSE_NS_PER_CHANGE = 20_000;

    @Override
    public void onFrame(FakeServer.Connection connection, JsonNode frame) throws IOException {
        if (frame.at("/topics/0").asText().equals("orders")) {
            connection.state = new AtomicLong();
            connection.send(FakeTopics.frame("subscribed").putPOJO("positions", Map.of()));
            connection.send(FakeTopics.frame("caught_up").putPOJO("positions", Map.of()));
        }
        if (!(connection.state instanceof AtomicLong next)) {
            connection.send(FakeTopics.error("UNKNOWN_TOPIC", true));
            return;
        }
        long offset = next.getAndIncrement();
        LockSupport.parkNanos(offset * PAUSE_NS_PER_CHANGE);
        ObjectNode change = FakeTopics.frame("records").put("topic", "orders").put("partition", 0);
        change.putArray("records").addObject().put("o", offset).put("k", new byte[] {'a'});
        connection.send(change.put("next", offset + 1).put("bytes", 1));
    }
}
