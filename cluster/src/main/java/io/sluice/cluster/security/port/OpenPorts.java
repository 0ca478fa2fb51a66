/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.security.port;

import io.sluice.cluster.StartupException;
import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.config.ClusterSettings.HostPort;
import io.sluice.cluster.config.ConfigKey;
import io.sluice.cluster.config.Listener;
import io.sluice.cluster.config.SecuritySettings;
import io.sluice.cluster.security.Principal;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides from the settings which ports other machines can use without authentication, and whether the node may start like that. */
final class OpenPorts {
    private static final String KAFKA = "kafka";

    /** Finds the addresses that a bound host stands for. */
    @FunctionalInterface
    interface Machine {
        List<InetAddress> addresses(String host);
    }

    /** @param kind as {@code sluice.security.open} names it */
    private record Port(String kind, HostPort address, String remedy) {
        @Override
        public String toString() {
            return kind + "=" + address;
        }
    }

    private OpenPorts() {}

    /**
     * @param cluster where the node listens for other nodes
     * @throws StartupException if Kafka clients must log in, but another port would let anybody in; it has a line for each
     */
    static Exposure check(BrokerSettings settings, HostPort cluster, Machine machine) {
        List<String> open = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        boolean isPublic = false;
        for (Port port : withoutAuthentication(settings, cluster)) {
            List<InetAddress> addresses = machine.addresses(port.address().host());
            if (settings.security().isOpen(port.kind())
                    || addresses.stream().allMatch(InetAddress::isLoopbackAddress)) {
                continue;
            }
            if (settings.security().kafkaAuthenticates() && !port.kind().equals(KAFKA)) {
                refusals.add("Kafka clients must authenticate, but " + port + " is open to anybody: " + port.remedy()
                        + ", or add " + port.kind() + " to sluice.security.open if this is intended");
            }
            Optional<InetAddress> reachable =
                    addresses.stream().filter(OpenPorts::isPublic).findFirst();
            isPublic |= reachable.isPresent();
            open.add(port
                    + reachable
                            .map(address -> " (" + address.getHostAddress() + ")")
                            .orElse(""));
        }
        if (!refusals.isEmpty()) {
            throw new StartupException(String.join("\n", refusals));
        }
        return open.isEmpty()
                ? Exposure.NONE
                : new Exposure(isPublic ? Exposure.Level.PUBLIC : Exposure.Level.NETWORK, open);
    }

    private static List<Port> withoutAuthentication(BrokerSettings settings, HostPort cluster) {
        SecuritySettings security = settings.security();
        List<Port> ports = new ArrayList<>();
        boolean anonymousIsLimited = security.kafkaAuthenticates()
                && security.authorizes()
                && !security.allowsEveryoneIfNoAcl()
                && !security.superUsers().contains(Principal.ANONYMOUS);
        for (Listener listener : settings.listeners()) {
            if (!anonymousIsLimited && !security.listener(listener.name()).authenticates()) {
                ports.add(new Port(
                        KAFKA,
                        new HostPort(listener.host().isEmpty() ? "0.0.0.0" : listener.host(), listener.port()),
                        ""));
            }
        }
        List<String> ways = ConfigKey.elements(settings.string("sluice.http.authentication"));
        if (ways.contains("none")
                || (ways.contains("auto")
                        && !security.kafkaAuthenticates()
                        && !security.listener(SecuritySettings.HTTP).authenticates())) {
            Stream.concat(settings.http().stream(), settings.sqlListen().stream())
                    .forEach(address -> ports.add(
                            new Port(SecuritySettings.HTTP, address, "remove sluice.http.authentication=none")));
        }
        settings.mqtt().forEach((listener, address) -> {
            if (!security.mqttRequiresLogin(listener)) {
                ports.add(new Port(listener, address, "remove sluice.mqtt.authentication=none"));
            }
        });
        if (!security.clusterTls()) {
            ports.add(new Port(SecuritySettings.CLUSTER, cluster, "set sluice.cluster.tls=true on all nodes"));
        }
        return ports;
    }

    /** IPv6 does not count: homes and pods have global addresses behind firewalls. */
    private static boolean isPublic(InetAddress address) {
        byte[] bytes = address.getAddress();
        boolean carrierGradeNat = bytes[0] == 100 && (bytes[1] & 0xC0) == 64;
        return address instanceof Inet4Address
                && !(carrierGradeNat
                        || address.isAnyLocalAddress()
                        || address.isLoopbackAddress()
                        || address.isLinkLocalAddress()
                        || address.isSiteLocalAddress());
    }

    /** The real {@link Machine}. A wildcard stands for itself and all interfaces. A name that can't be resolved yet counts as open. */
    static List<InetAddress> ofThisMachine(String host) {
        try {
            InetAddress bound = InetAddress.getByName(host);
            return bound.isAnyLocalAddress()
                    ? Stream.concat(
                                    Stream.of(bound),
                                    NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
                            .toList()
                    : List.of(bound);
        } catch (IOException unknown) {
            return List.of(new InetSocketAddress(0).getAddress());
        }
    }
}
