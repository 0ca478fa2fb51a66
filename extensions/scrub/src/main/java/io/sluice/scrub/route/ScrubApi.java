/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub.route;

import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;

/** The routes of the scrubber. */
public final class ScrubApi implements HttpApi {
    @Override
    public Routes routes(HttpServices http) {
        return new ScrubRoutes(http);
    }
}
