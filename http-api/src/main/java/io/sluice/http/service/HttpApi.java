/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.service;

import io.sluice.http.route.Routes;

/**
 * The routes of a service. They answer only when the node is ready. The resource {@code openapi.json} beside the implementing class describes them: its
 * {@code paths} and {@code components/schemas} become part of {@code /v1/openapi.json}.
 */
public interface HttpApi {
    Routes routes(HttpServices http);
}
