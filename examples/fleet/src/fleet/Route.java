/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Puts the route of the trucks before the other MQTT routes of a running cluster. It finds it as sluice does. */
public final class Route {
    private static final String SETTING = "sluice.mqtt.routes";
    private static final String ROUTE = "trucks/{key}/position=positions";

    private Route() {}

    public static void main(String[] args) throws IOException, ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings())) {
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

    private static Properties settings() throws IOException {
        Properties settings = new Properties();
        String file = System.getenv().getOrDefault("SLUICE_CLIENT_CONFIG", "");
        if (!file.isEmpty()) {
            try (Reader reader = Files.newBufferedReader(Path.of(file))) {
                settings.load(reader);
            }
        }
        String configured = settings.getProperty("bootstrap.servers", "127.0.0.1:9092");
        settings.setProperty("bootstrap.servers", System.getenv().getOrDefault("SLUICE_BOOTSTRAP", configured));
        return settings;
    }
}
