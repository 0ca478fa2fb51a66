/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import io.sluice.registry.Registry;
import java.util.List;
import java.util.stream.Stream;

/** The routes of the registry. The OpenAPI file describes those under {@code /v1}; Confluent defines the others. */
public final class RegistryApi implements HttpApi {
    @Override
    public Routes routes(HttpServices http) {
        Registry registry = http.node().service(Registry.class);
        Dispatch dispatch = new Dispatch(http, registry);
        List<Endpoint> all = Stream.<Routes>of(
                        new SubjectRoutes(dispatch),
                        new RegistrationRoutes(dispatch, registry),
                        new SchemaRoutes(dispatch),
                        new SettingRoutes(dispatch),
                        new SubjectOverview(dispatch, http.node()),
                        new TakeOver(dispatch, registry, http.node()))
                .flatMap(routes -> routes.endpoints().stream())
                .toList();
        return () -> all;
    }
}
