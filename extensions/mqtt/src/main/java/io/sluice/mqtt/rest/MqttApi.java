/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.rest;

import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;

/** The routes of MQTT, which every node serves, with or without an MQTT port. */
public final class MqttApi implements HttpApi {
    @Override
    public Routes routes(HttpServices http) {
        return new ClientRoutes(http.node(), http.clock());
    }
}
