/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.http.route.Endpoint;
import io.sluice.http.service.HttpApi;
import io.sluice.http.socket.SocketOptions;
import io.sluice.settings.BrokerSettings;
import java.time.InstantSource;
import java.util.List;

/**
 * How to serve HTTP.
 *
 * @param host name or address to bind
 * @param port 0 for any free one
 * @param sockets limits of WebSockets
 * @param clock the time
 * @param meters counted into, and what {@code /metrics} shows
 * @param apis the routes of services
 */
public record HttpOptions(
        String host,
        int port,
        HttpLimits limits,
        SocketOptions sockets,
        InstantSource clock,
        PrometheusMeterRegistry meters,
        List<HttpApi> apis) {

    /** What a broker's settings say, at an address. */
    public static HttpOptions of(BrokerSettings settings, String host, int port, PrometheusMeterRegistry meters) {
        return new HttpOptions(
                host,
                port,
                HttpLimits.of(settings),
                SocketOptions.of(settings),
                InstantSource.system(),
                meters,
                List.of());
    }

    List<Endpoint> http2Routes(List<Endpoint> all) {
        return all.stream()
                .filter(route -> apis.stream().anyMatch(api -> api.needsHttp2(route)))
                .toList();
    }

    public HttpOptions withClock(InstantSource other) {
        return new HttpOptions(host, port, limits, sockets, other, meters, apis);
    }

    public HttpOptions withApis(List<HttpApi> all) {
        return new HttpOptions(host, port, limits, sockets, clock, meters, all);
    }
}
