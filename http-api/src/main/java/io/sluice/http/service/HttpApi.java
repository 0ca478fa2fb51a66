/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.service;

import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Routes;

/**
 * The routes of a service or of the console. The resource {@code openapi.json} beside the implementing class describes them: its
 * {@code paths} and {@code components/schemas} become part of {@code /v1/openapi.json}.
 */
public interface HttpApi {
    Routes routes(HttpServices http);

    /** Whether the routes refuse requests until the node is ready. */
    default boolean needsReadyNode() {
        return true;
    }

    /** Whether one of the routes is also served at {@code sluice.sql.listen}, for clients that need HTTP/2. */
    default boolean needsHttp2(Endpoint endpoint) {
        return false;
    }
}
