/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.apache.kafka.connect.runtime.Herder;

/** {@code GET /sluice/damaged-plugins}: the names of the plugins that were left out. The node sees only their folders. */
@Path("/sluice/damaged-plugins")
@Produces(MediaType.APPLICATION_JSON)
public final class DamagedPlugins {
    @GET
    public List<String> list(@Context Herder herder) {
        return ((PluginScan.Scanned) herder.plugins()).damaged();
    }
}
