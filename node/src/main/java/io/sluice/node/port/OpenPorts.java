/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.port;

import io.sluice.cluster.StartupException;
import io.sluice.node.Exposure;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClusterSettings.HostPort;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.Listener;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.value.Principal;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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
        boolean isKafka() {
            return kind.equals(KAFKA);
        }

        @Override
        public String toString() {
            return kind + "=" + address;
        }
    }

    private OpenPorts() {}

    /**
     * @param cluster where the node listens for other nodes
     * @throws StartupException if a port would let anybody in without the user's consent
     */
    static Exposure check(BrokerSettings settings, HostPort cluster, Machine machine) {
        SecuritySettings security = settings.security();
        List<Port> reachable = withoutAuthentication(settings, cluster).stream()
                .filter(port ->
                        !machine.addresses(port.address().host()).stream().allMatch(InetAddress::isLoopbackAddress))
                .toList();
        List<Port> unlisted =
                reachable.stream().filter(port -> !security.isOpen(port.kind())).toList();
        if (unlisted.isEmpty()) {
            return Exposure.NONE;
        } else if (security.kafkaAuthenticates()) {
            refuseBypasses(unlisted);
        } else if (!settings.namesProtocols() || reachable.stream().noneMatch(Port::isKafka)) {
            // Whoever has written an open Kafka listener has opened all the data, so the other ports need no consent.
            throw new StartupException("other machines could use "
                    + unlisted.stream().map(Port::toString).collect(Collectors.joining(", "))
                    + " without a login: secure the node with `sluice security init`, or add "
                    + unlisted.stream().map(Port::kind).distinct().collect(Collectors.joining(","))
                    + " to sluice.security.open if this is intended");
        }
        return exposure(unlisted, machine);
    }

    /** The message has a line for each port. */
    private static void refuseBypasses(List<Port> open) {
        String refusals = open.stream()
                .filter(port -> !port.isKafka())
                .map(port -> "Kafka clients must authenticate, but " + port + " is open to anybody: " + port.remedy()
                        + ", or add " + port.kind() + " to sluice.security.open if this is intended")
                .collect(Collectors.joining("\n"));
        if (!refusals.isEmpty()) {
            throw new StartupException(refusals);
        }
    }

    private static Exposure exposure(List<Port> ports, Machine machine) {
        List<String> open = new ArrayList<>();
        boolean isPublic = false;
        for (Port port : ports) {
            Optional<InetAddress> reachable = machine.addresses(port.address().host()).stream()
                    .filter(OpenPorts::isPublic)
                    .findFirst();
            isPublic |= reachable.isPresent();
            open.add(port
                    + reachable
                            .map(address -> " (" + address.getHostAddress() + ")")
                            .orElse(""));
        }
        return new Exposure(isPublic ? Exposure.Level.PUBLIC : Exposure.Level.NETWORK, open);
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
