/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;

/** The routes of share groups. */
public final class QueueApi implements HttpApi {
    @Override
    public Routes routes(HttpServices http) {
        return new QueueRoutes(http);
    }
}
