/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import akka.http.javadsl.model.HttpMethods;
import io.sluice.connect.ConnectService;
import io.sluice.connect.overview.Overview;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import io.sluice.security.acl.Operation;
import java.util.ArrayList;
import java.util.List;

/** The routes of Connect. The OpenAPI file describes those under {@code /v1}; Apache Kafka defines the others. */
public final class ConnectApi implements HttpApi {
    @Override
    public Routes routes(HttpServices http) {
        ConnectService connect = http.node().service(ConnectService.class);
        ConnectRights rights =
                new ConnectRights(http.node().settings(), http.node().security());
        Overview overview = new Overview(http.node(), connect, http.others(), http.blocking(), http.clock());
        Right describe = rights.toRead(Operation.DESCRIBE);
        List<Endpoint> all = new ArrayList<>(new ConnectRoutes(http, connect, rights).endpoints());
        all.add(Endpoint.of(
                HttpMethods.GET, "/v1/connectors", describe.and(ConnectRights.FOR_ERRORS), overview::connectors));
        all.add(Endpoint.of(
                HttpMethods.GET,
                "/v1/connector-topics",
                rights.toRead(Operation.DESCRIBE_CONFIGS).and(Right.inHandler("shows the topics with DESCRIBE")),
                overview::topics));
        all.add(Endpoint.of(HttpMethods.GET, "/v1/connector-plugins", describe, overview::plugins));
        return () -> all;
    }
}
