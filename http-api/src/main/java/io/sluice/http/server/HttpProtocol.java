/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.cluster.StartupException;
import io.sluice.http.service.HttpApi;
import io.sluice.node.Protocol;
import io.sluice.node.SluiceNode;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClusterSettings;
import io.sluice.settings.ClusterSettings.HostPort;
import io.sluice.settings.Listener;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** HTTP as a protocol of a node: at {@code sluice.http.listen}, with the routes of the given services. */
public record HttpProtocol(List<HttpApi> apis, PrometheusMeterRegistry meters, InstantSource clock)
        implements Protocol {
    public static final String NAME = "http";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isEnabled(BrokerSettings settings) {
        return settings.http().isPresent();
    }

    @Override
    public void checkAddress(BrokerSettings settings) {
        HostPort address = settings.http().orElseThrow();
        try {
            HttpServer.probe(address.host(), address.port());
        } catch (IOException e) {
            throw inUse(e);
        }
        try {
            if (settings.sqlListen().isPresent()) {
                HttpServer.probe(
                        settings.sqlListen().get().host(),
                        settings.sqlListen().get().port());
            }
        } catch (IOException e) {
            throw new StartupException(e.getMessage() + ": choose another address for sluice.sql.listen", e);
        }
    }

    @Override
    public Server start(SluiceNode node) {
        BrokerSettings settings = node.settings();
        HostPort address = settings.http().orElseThrow();
        try {
            HttpServer server = HttpServer.start(
                    node,
                    HttpOptions.of(settings, address.host(), address.port(), meters)
                            .withClock(clock)
                            .withApis(apis));
            node.servesHttp(
                    advertised(settings, address.host(), server.address().getPort()));
            return server;
        } catch (IOException e) {
            throw inUse(e);
        }
    }

    /** What clients of other nodes are told when those stop. */
    private static SluiceNode.Address advertised(BrokerSettings settings, String host, int port) {
        if (settings.httpAdvertised().isPresent()) {
            HostPort advertised = settings.httpAdvertised().get();
            return new SluiceNode.Address(advertised.host(), advertised.port());
        }
        Optional<String> clients =
                settings.advertised(settings.listeners().get(0).name()).map(Listener::host);
        return new SluiceNode.Address(
                ClusterSettings.isWildcard(host)
                        ? clients.orElse(settings.cluster().reachable(host))
                        : host,
                port);
    }

    private static StartupException inUse(IOException e) {
        return new StartupException(
                e.getMessage()
                        + ": is another broker running there? Choose another address with --http HOST:PORT, or turn HTTP off with --http none",
                e);
    }
}
