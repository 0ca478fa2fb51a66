/* SPDX-License-Identifier: Apache-2.0 */
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.opensearch.common.settings.Settings;
import org.opensearch.node.InternalSettingsPreparer;
import org.opensearch.node.Node;
import org.opensearch.transport.Netty4Plugin;

/** One node of OpenSearch on the loopback interface, from its jars alone. Arguments: FOLDER HTTP_PORT. */
public final class OpenSearchNode extends Node {
    private OpenSearchNode(Settings settings) {
        super(
                InternalSettingsPreparer.prepareEnvironment(settings, Map.of(), null, () -> "test"),
                List.of(Netty4Plugin.class),
                true);
    }

    public static void main(String[] args) throws Exception {
        new OpenSearchNode(Settings.builder()
                        .put("path.home", args[0])
                        .put("network.host", "127.0.0.1")
                        .put("http.port", args[1])
                        .put("transport.port", "0")
                        .put("discovery.type", "single-node")
                        .put("cluster.routing.allocation.disk.threshold_enabled", false)
                        .build())
                .start();
        System.out.println("ready");
        new CountDownLatch(1).await();
    }
}
