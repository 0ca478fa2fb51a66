/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import io.sluice.settings.value.AddressBlock;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How many Kafka connections a broker admits, with the changes that were made at runtime. Immutable. */
public final class ConnectionLimits {
    private static final String MAX = "max.connections";
    private static final String PER_IP = "max.connections.per.ip";
    private static final String OVERRIDES = "max.connections.per.ip.overrides";

    private final Map<String, String> ofBroker;
    private final Map<String, String> ofAll;
    private final Limit total;
    private final Limit perAddress;
    private final Map<String, Optional<Limit>> byListener = new HashMap<>();
    private final Map<AddressBlock, Limit> overrides = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** A number of connections, and the key that sets it. */
    public record Limit(String key, int max) {
        @Override
        public String toString() {
            return key + "=" + max;
        }
    }

    /**
     * @param ofBroker what was changed at runtime for this broker
     * @param ofAll the same for all brokers
     */
    public ConnectionLimits(BrokerSettings settings, Map<String, String> ofBroker, Map<String, String> ofAll) {
        this.ofBroker = ofBroker;
        this.ofAll = ofAll;
        Map<String, String> values = new HashMap<>(settings.values());
        values.putAll(ofAll);
        values.putAll(ofBroker);
        this.total = limit(MAX, values);
        this.perAddress = limit(PER_IP, values);
        for (ListenerSettings listener : settings.security().kafkaListeners()) {
            String key = ListenerSettings.prefix(listener.name()) + MAX;
            byListener.put(
                    listener.name(), values.containsKey(key) ? Optional.of(limit(key, values)) : Optional.empty());
        }
        ConfigKey.elements(values.get(OVERRIDES)).stream()
                .filter(entry -> !entry.isEmpty())
                .forEach(this::addOverride);
    }

    private static Limit limit(String key, Map<String, String> values) {
        String value = values.getOrDefault(key, ConfigCatalog.BROKER.get(key).defaultValue());
        return new Limit(key, Integer.parseInt(value));
    }

    /** The metadata may hold any text here, so a bad entry must not prevent the start. */
    private void addOverride(String entry) {
        int colon = entry.lastIndexOf(':');
        String count = entry.substring(colon + 1).trim();
        Optional<AddressBlock> block =
                AddressBlock.parse(entry.substring(0, Math.max(0, colon)).replaceAll("[\\[\\]\\s]", ""));
        if (block.isPresent() && count.matches("\\d{1,10}")) {
            overrides.put(block.get(), new Limit(OVERRIDES, (int) Math.min(Integer.MAX_VALUE, Long.parseLong(count))));
        } else {
            warnings.add(OVERRIDES + ": ignoring " + entry.replaceAll("\\p{Cntrl}+", " ")
                    + "; expected an IP address and a number, like 192.0.2.7:100");
        }
    }

    /** Whether these limits were made from these changes. */
    public boolean isOf(Map<String, String> ofBroker, Map<String, String> ofAll) {
        return this.ofBroker.equals(ofBroker) && this.ofAll.equals(ofAll);
    }

    /** Over all listeners. */
    public Limit total() {
        return total;
    }

    /** Empty if the listener has no limit of its own. */
    public Optional<Limit> ofListener(String name) {
        return byListener.getOrDefault(name, Optional.empty());
    }

    public Limit ofAddress(InetAddress address) {
        return overrides.entrySet().stream()
                .filter(entry -> entry.getKey().contains(address))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(perAddress);
    }

    /** A limit that keeps every client out; empty if somebody can connect. */
    public Optional<Limit> lockout() {
        if (total.max() == 0) {
            return Optional.of(total);
        }
        if (perAddress.max() == 0 && overrides.values().stream().allMatch(limit -> limit.max() == 0)) {
            return Optional.of(perAddress);
        }
        boolean allClosed = byListener.values().stream()
                .allMatch(own -> own.isPresent() && own.get().max() == 0);
        return allClosed ? byListener.values().iterator().next() : Optional.empty();
    }

    /** One line for each override that is ignored. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }
}
