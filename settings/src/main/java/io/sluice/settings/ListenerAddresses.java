/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the Kafka listeners are bound, and what their clients are told. Kafka's controller listeners are left out. */
final class ListenerAddresses {
    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String PLAINTEXT = "PLAINTEXT";
    private static final Listener BUILT_IN =
            Listener.parse(LISTENERS, ConfigCatalog.BROKER.get(LISTENERS).defaultValue());

    private final List<Listener> bound;
    private final boolean spelledOut;
    private final Map<String, Listener> advertised = new HashMap<>();

    ListenerAddresses(WrittenSettings written) {
        Findings findings = written.findings();
        if (!written.isSet(LISTENERS)) {
            obeyFormerKeys(written);
        }
        spelledOut = written.isSpelledOut(LISTENERS) || written.isSpelledOut(ADVERTISED);
        int refused = findings.refusals().size();
        List<Listener> parsed = written.values().containsKey(LISTENERS) ? parse(written, LISTENERS) : List.of(BUILT_IN);
        if (parsed.isEmpty() && findings.refusals().size() == refused) {
            findings.refuse(LISTENERS + "=" + written.get(LISTENERS) + ": must name at least one listener for clients");
        }
        bound = parsed.isEmpty() ? List.of(BUILT_IN) : parsed;
        ProtocolMap protocols = new ProtocolMap(written.get(ProtocolMap.KEY), findings);
        for (Listener told : parse(written, ADVERTISED)) {
            advertise(told, protocols, findings);
        }
    }

    /** Before version 3, Kafka took a host and a port instead of a listener. */
    private static void obeyFormerKeys(WrittenSettings written) {
        boolean writtenForKafka = Stream.of(
                        ADVERTISED, "zookeeper.connect", "broker.id", "port", "advertised.host.name")
                .anyMatch(written::isSet);
        String standard = written.defaultOf(LISTENERS);
        if (writtenForKafka && standard.isEmpty() && !written.isSet("host.name")) {
            written.findings()
                    .warn(LISTENERS + ": is not set, so only this machine can connect; to listen on every interface"
                            + " as Kafka does, add listeners=PLAINTEXT://:" + or(written.get("port"), BUILT_IN.port()));
        }
        Listener first = standard.isEmpty()
                ? BUILT_IN
                : written.findings().attempt(() -> Listener.parse(LISTENERS, standard.split(",", 2)[0]), BUILT_IN);
        String port = or(written.get("port"), first.port());
        derive(written, LISTENERS, "host.name", first.host(), "port", port);
        if (!written.isSet(ADVERTISED)) {
            derive(written, ADVERTISED, "advertised.host.name", "", "advertised.port", port);
        }
    }

    private static void derive(
            WrittenSettings written, String key, String hostKey, String host, String portKey, String port) {
        if (written.isSet(hostKey) || written.isSet(portKey)) {
            String from = written.isSet(portKey) ? portKey : hostKey;
            written.derive(
                    key,
                    PLAINTEXT + "://" + or(written.take(hostKey), host) + ":" + or(written.take(portKey), port),
                    from);
        }
    }

    private static String or(String value, Object otherwise) {
        return value.isEmpty() ? otherwise.toString() : value;
    }

    private static List<Listener> parse(WrittenSettings written, String key) {
        List<String> controllers = written.list("controller.listener.names");
        List<Listener> parsed = new ArrayList<>();
        for (String text : written.list(key)) {
            written.findings().check(() -> {
                Listener listener = Listener.parse(key, text);
                if (parsed.stream().anyMatch(other -> other.name().equals(listener.name()))) {
                    throw new InvalidConfigException(key + "=" + text + ": another listener has the same name");
                }
                if (controllers.stream().noneMatch(listener.name()::equalsIgnoreCase)) {
                    parsed.add(listener);
                }
            });
        }
        return List.copyOf(parsed);
    }

    private void advertise(Listener told, ProtocolMap protocols, Findings findings) {
        Optional<Listener> listener = bound.stream()
                .filter(one -> one.name().equalsIgnoreCase(told.name()))
                .max(Comparator.comparing(one -> one.name().equals(told.name())));
        String setting = ADVERTISED + "=" + told;
        if (told.host().equals("0.0.0.0")) {
            findings.refuse(setting + ": must be an address that clients can connect to");
        } else if (listener.isPresent()) {
            Listener own = listener.get();
            String host = told.host().isEmpty() && own.isNamed() ? own.host() : told.host();
            advertised.put(own.name(), new Listener(own.name(), host, told.port()));
        } else if (protocols.isSecured(told.name())) {
            // The listeners that do exist may be open, where the operator expects this protected one.
            findings.refuse(setting + ": there is no listener " + told.name());
        } else {
            findings.warn(setting + ": without effect, because there is no listener " + told.name());
        }
    }

    boolean areSpelledOut() {
        return spelledOut;
    }

    /** At least one. */
    List<Listener> bound() {
        return bound;
    }

    /** Its host is empty if only a port is advertised. */
    Optional<Listener> advertised(String name) {
        return Optional.ofNullable(advertised.get(name))
                .or(() -> bound.stream()
                        .filter(listener -> listener.name().equals(name) && listener.isNamed())
                        .findFirst());
    }
}
