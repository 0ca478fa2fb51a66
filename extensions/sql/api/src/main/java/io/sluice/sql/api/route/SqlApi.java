/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.route;

import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import io.sluice.sql.api.ksql.KsqlRoutes;
import io.sluice.sql.api.process.SqlCalls;
import java.util.ArrayList;
import java.util.List;

/** The routes of SQL. */
public final class SqlApi implements HttpApi {
    @Override
    public Routes routes(HttpServices http) {
        List<Endpoint> all = new ArrayList<>();
        SqlCalls calls = new SqlCalls(http.node());
        all.addAll(new StatementRoutes(calls, http.bodies()).endpoints());
        all.addAll(new OwnerRoute(http.node().security()).endpoints());
        all.addAll(new KsqlRoutes(http, calls).endpoints());
        return () -> all;
    }

    @Override
    public boolean needsHttp2(Endpoint endpoint) {
        return KsqlRoutes.has(endpoint);
    }
}
