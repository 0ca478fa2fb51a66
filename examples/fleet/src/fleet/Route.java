/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Puts the route of the trucks before the other MQTT routes of a running cluster. */
public final class Route {
    private static final String SETTING = "sluice.mqtt.routes";
    private static final String ROUTE = "trucks/{key}/position=positions";

    private Route() {}

    public static void main(String[] args) throws IOException, ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(ClientSettings.load())) {
            String id = admin.describeCluster().nodes().get().iterator().next().idString();
            ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, id);
            String routes = admin.describeConfigs(List.of(node))
                    .all()
                    .get()
                    .get(node)
                    .get(SETTING)
                    .value();
            boolean none = routes == null || routes.isBlank();
            if (none || !List.of(routes.split("\\s*,\\s*", -1)).contains(ROUTE)) {
                ConfigEntry entry = new ConfigEntry(SETTING, none ? ROUTE : ROUTE + "," + routes);
                ConfigResource allNodes = new ConfigResource(ConfigResource.Type.BROKER, "");
                admin.incrementalAlterConfigs(
                                Map.of(allNodes, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                        .all()
                        .get();
            }
            System.out.println("routed " + ROUTE);
        }
    }
}
