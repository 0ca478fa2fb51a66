/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.refusal;

import com.fasterxml.jackson.core.type.TypeReference;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;

/** The routes for refused records. Only the worker that has the connector acts, so no two jobs run for one sink. */
@Path("/connectors/{connector}/refused")
@Produces(MediaType.APPLICATION_JSON)
public final class RefusedRecords {
    private static final String FORWARDED = "forwarded";

    @Context
    Herder herder;

    @Context
    UriInfo uri;

    /** With {@code resume}, the connector continues afterwards even if the client has gone. */
    @POST
    @Path("/redelivery")
    public Object redeliver(
            @PathParam("connector") String connector,
            @QueryParam("force") boolean force,
            @QueryParam("resume") boolean resume) {
        return atOwner(connector, "POST", sinks -> {
            if (!herder.connectorStatus(connector).tasks().isEmpty()) {
                throw new BadRequestException("Stop the connector " + connector + ", and wait until it has no tasks");
            }
            Runnable afterwards = () -> {
                if (resume && sinks.isStoppedHere(connector)) {
                    herder.resumeConnector(connector);
                }
            };
            return sinks.redeliver(connector, force, afterwards).status();
        });
    }

    @GET
    @Path("/redelivery")
    public Object status(@PathParam("connector") String connector) {
        return atOwner(connector, "GET", sinks -> sinks.lastJob(connector).status());
    }

    @DELETE
    public Object dismiss(@PathParam("connector") String connector) {
        return atOwner(connector, "DELETE", sinks -> Map.of("dismissed", sinks.dismiss(connector)));
    }

    private Object atOwner(String connector, String method, Function<Sinks, Object> action) {
        Sinks sinks = Sinks.of(herder);
        String owner = herder.connectorStatus(connector).connector().workerId();
        if (sinks.worker().connectorNames().contains(connector)) {
            return action.apply(sinks);
        } else if (owner.equals(sinks.worker().workerId())
                || uri.getQueryParameters().containsKey(FORWARDED)) {
            throw new ConnectRestException(409, "Cannot complete request, because no worker has started " + connector);
        }
        URI asked = uri.getRequestUriBuilder().queryParam(FORWARDED, true).build();
        Object scheme = sinks.worker().config().originals().get("rest.advertised.listener");
        String url = scheme + "://" + owner + asked.getRawPath() + "?" + asked.getRawQuery();
        return sinks.client()
                .httpRequest(url, method, null, null, new TypeReference<Object>() {})
                .body();
    }
}
