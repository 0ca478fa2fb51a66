/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code listener.security.protocol.map}. A listener that is named after a protocol needs no entry. */
final class ProtocolMap {
    static final String KEY = "listener.security.protocol.map";

    private final Map<String, String> protocols = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    ProtocolMap(String text, Findings findings) {
        for (String pair : ConfigKey.elements(text)) {
            int colon = pair.lastIndexOf(':');
            if (colon <= 0) {
                findings.refuse(KEY + "=" + pair + ": must be a list of NAME:PROTOCOL");
                continue;
            }
            String protocol = pair.substring(colon + 1).trim();
            String earlier = protocols.put(pair.substring(0, colon).trim(), protocol);
            if (earlier != null && !earlier.equalsIgnoreCase(protocol)) {
                findings.refuse(KEY + "=" + pair + ": this listener already has the protocol " + earlier);
            }
        }
    }

    boolean contains(String listener) {
        return protocols.containsKey(listener);
    }

    boolean isSecured(String listener) {
        return find(listener)
                .filter(protocol -> protocol != SecurityProtocol.PLAINTEXT)
                .isPresent();
    }

    /** @throws InvalidConfigException if the listener has no valid protocol */
    SecurityProtocol of(Listener listener) {
        String name = listener.name();
        return find(name)
                .orElseThrow(() -> new InvalidConfigException(
                        contains(name)
                                ? KEY + "=" + name + ":" + protocols.get(name)
                                        + ": the protocol must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL"
                                : "listeners=" + listener + ": " + KEY + " has no protocol for " + name));
    }

    private Optional<SecurityProtocol> find(String listener) {
        return SecurityProtocol.named(protocols.getOrDefault(listener, listener));
    }
}
