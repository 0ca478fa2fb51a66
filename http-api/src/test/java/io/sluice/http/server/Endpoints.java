/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.cluster.Node;
import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.share.queue.QueueService;
import io.sluice.http.overview.OverviewRoutes;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import io.sluice.http.socket.SocketOptions;
import io.sluice.http.socket.Sockets;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.List;

/** The routes of a node that does not run. */
final class Endpoints {
    /** A node that has only what routes need before their first request. */
    private static final Node NODE = (Node) Proxy.newProxyInstance(
            Node.class.getClassLoader(),
            new Class<?>[] {Node.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "settings" -> BrokerSettings.defaults();
                case "id" -> 1;
                case "isReady" -> false;
                case "service" -> (QueueService) () -> null;
                default -> null;
            });

    private Endpoints() {}

    static List<Endpoint> with(List<HttpApi> apis) {
        HttpServices services = new HttpServices(
                NODE,
                null,
                null,
                null,
                new MemoryBudget(1),
                new Sockets(SocketOptions.DEFAULTS, new PrometheusMeterRegistry(PrometheusConfig.DEFAULT)),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                Runnable::run,
                InstantSource.system(),
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
        return AllRoutes.of(services, new OverviewRoutes(services), apis);
    }
}
