/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.apache.kafka.connect.runtime.Herder;

/** {@code GET /sluice/sources}: the last check of each Debezium source of this worker. It asks no database. */
@Path("/sluice/sources")
@Produces(MediaType.APPLICATION_JSON)
public final class SourceReports {
    /**
     * The slot and its size are null if there is none, or if the database did not answer.
     *
     * @param notes how many of the warnings, at their end, only say what could happen
     */
    public record Report(
            String connector,
            String slot,
            Long slotRetainedBytes,
            boolean slotLost,
            List<String> warnings,
            int notes) {}

    @GET
    public List<Report> list(@Context Herder herder) {
        return ((SourceHost) herder).sources().reports();
    }
}
