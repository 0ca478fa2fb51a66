/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.StartupException;
import io.sluice.node.net.TlsEngines;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClusterSettings;
import io.sluice.settings.ClusterSettings.HostPort;
import io.sluice.settings.Findings;
import io.sluice.settings.ListenerSettings;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Finds what the parts of a broker would refuse only while they start. It needs no data folder and no network. */
public final class StartCheck {
    private record Port(String key, HostPort address) {
        boolean collidesWith(HostPort other) {
            return address.port() != 0
                    && address.port() == other.port()
                    && (address.host().equals(other.host())
                            || ClusterSettings.isWildcard(address.host())
                            || ClusterSettings.isWildcard(other.host()));
        }
    }

    private StartCheck() {}

    /** @param settings none of which was refused so far */
    public static void run(BrokerSettings settings, InstantSource clock, Findings findings) {
        try {
            var unused = S3Buckets.of(settings);
        } catch (StartupException refused) {
            findings.refuse(refused.getMessage());
        }
        Wiring.STANDARD
                .parts()
                .forEach(part -> findings.check(() -> part.service().check(settings)));
        List<ListenerSettings> onNetty = new ArrayList<>(settings.security().kafkaListeners());
        onNetty.addAll(settings.security().mqttListeners());
        for (ListenerSettings listener : onNetty) {
            if (listener.protocol().isTls()) {
                findings.check(() -> TlsEngines.check(new TlsSource(listener, new SimpleMeterRegistry(), clock)));
            }
        }
        checkPorts(settings, findings);
    }

    private static void checkPorts(BrokerSettings settings, Findings findings) {
        List<Port> ports = new ArrayList<>();
        ports.add(new Port("sluice.cluster.listen", settings.cluster().listen()));
        settings.listeners().forEach(one -> ports.add(new Port("listeners", new HostPort(one.host(), one.port()))));
        settings.http().ifPresent(address -> ports.add(new Port("sluice.http.listen", address)));
        settings.sqlListen().ifPresent(address -> ports.add(new Port("sluice.sql.listen", address)));
        settings.mqtt().forEach((listener, address) -> ports.add(new Port("sluice." + listener + ".listen", address)));
        for (int i = 0; i < ports.size(); i++) {
            Port port = ports.get(i);
            ports.subList(0, i).stream()
                    .filter(earlier -> earlier.collidesWith(port.address()))
                    .findFirst()
                    .ifPresent(earlier -> findings.refuse(port.key() + "=" + port.address() + ": " + earlier.key()
                            + " already has this port; choose another"));
        }
    }
}
