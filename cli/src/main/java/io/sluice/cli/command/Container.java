/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Findings;
import io.sluice.settings.Listener;
import java.util.List;
import java.util.Map;

/** What differs for a node in a container. The image asks for it with a variable, because any argument replaces its command. */
final class Container {
    static final String VARIABLE = "SLUICE_CONTAINER";

    /** A published port does not lead to the container's loopback address. */
    static final Map<String, String> DEFAULTS =
            Map.of("listeners", "PLAINTEXT://0.0.0.0:9092", "sluice.http.listen", "0.0.0.0:8080");

    private Container() {}

    /** Only a warning, because clients in the container's own network need no advertised address. */
    static void checkAdvertised(BrokerSettings settings, Findings findings) {
        List<Listener> reachable = settings.listeners().stream()
                .filter(listener -> !Listener.isLoopback(listener.host()))
                .toList();
        boolean advertised = reachable.stream()
                .anyMatch(listener -> settings.advertised(listener.name()).isPresent());
        if (!reachable.isEmpty() && !advertised) {
            Listener first = reachable.get(0);
            findings.warn("advertised.listeners: names no host, so Kafka clients are told the container's own address,"
                    + " and those that reach only a published port can't read or write; name the address that they use,"
                    + " as in KAFKA_ADVERTISED_LISTENERS=" + new Listener(first.name(), "127.0.0.1", first.port()));
        }
    }
}
