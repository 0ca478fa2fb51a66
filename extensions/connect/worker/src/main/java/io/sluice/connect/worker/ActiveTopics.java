/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.connect.runtime.Herder;

/**
 * {@code GET /sluice/topics}: the topics that each connector has written or read. Connect's own route needs one request
 * for each connector.
 */
@Path("/sluice/topics")
@Produces(MediaType.APPLICATION_JSON)
public final class ActiveTopics {
    @GET
    public Map<String, Collection<String>> list(@Context Herder herder) {
        Map<String, Collection<String>> topics = new TreeMap<>();
        herder.connectors()
                .forEach(name ->
                        topics.put(name, herder.connectorActiveTopics(name).topics()));
        return topics;
    }
}
