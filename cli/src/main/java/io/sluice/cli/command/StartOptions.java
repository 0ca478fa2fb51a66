/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.SettingsSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Options that stand for a setting. Each is a source of its own, so that an error can name what was typed instead of the setting's key. */
final class StartOptions {
    private static final String PLAINTEXT = "PLAINTEXT://";
    private static final Pattern PORT = Pattern.compile("\\d+");

    /** As in {@code --http: sluice.http.listen=nowhere: must be like host:port}. */
    private static final Pattern ERROR = Pattern.compile("(--[a-z]+): [a-z.]+=(.*)", Pattern.DOTALL);

    private static final String HTTPS = "https://";
    private static final String REFERENCE = "${";
    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final Set<String> SECURED = Set.of("SSL", "SASL_SSL", "SASL_PLAINTEXT");

    private final List<SettingsSource> sources = new ArrayList<>();
    private final Map<String, String> overridden = new HashMap<>();

    /** @param earlier the settings that the options override */
    StartOptions(List<SettingsSource> earlier) {
        earlier.forEach(source -> overridden.putAll(source.values()));
    }

    /** @param value null if the option was not given */
    StartOptions set(String option, String key, Object value) {
        if (value != null) {
            sources.add(new SettingsSource(option, Map.of(key, value.toString())));
        }
        return this;
    }

    /** An address on this machine may leave out the host. A new address never turns HTTPS off. */
    StartOptions setAddress(String option, String key, String typed) {
        if (!"none".equals(typed) && key.contains(".http.") && hidesProtocol(key)) {
            requireProtocol(option, key, typed, "http://HOST:PORT or https://HOST:PORT");
        }
        boolean https = overridden
                .getOrDefault(key, "")
                .strip()
                .toLowerCase(Locale.ROOT)
                .startsWith(HTTPS);
        return set(option, key, withPrefix(https && !"none".equals(typed) ? HTTPS : "", typed));
    }

    /** A new address never turns TLS or logins off: it moves the first secured listener, if there is one. */
    StartOptions setListener(String option, String key, String typed) {
        if (hidesProtocol(key) || overridden.getOrDefault(PROTOCOLS, "").contains(REFERENCE)) {
            requireProtocol(option, key, typed, "LISTENER://HOST:PORT");
        }
        String prefix = elements(key)
                .map(listener -> listener.replaceFirst(":.*", ""))
                .filter(this::isSecured)
                .findFirst()
                .map(name -> name + "://")
                .orElse(PLAINTEXT);
        if (typed != null) {
            sources.add(new SettingsSource(
                    option, Map.of(key, withPrefix(prefix, typed)), Map.of(), !typed.contains("://")));
        }
        return this;
    }

    /** References are resolved later, so nothing is known yet about the protection of such an address. */
    private boolean hidesProtocol(String key) {
        return elements(key).anyMatch(address -> address.replaceFirst(":.*", "").contains(REFERENCE));
    }

    private static void requireProtocol(String option, String key, String typed, String form) {
        if (typed != null && !typed.contains("://")) {
            throw CommandFailure.usage(option + " " + typed + ": might turn TLS or logins off, because the protocol of "
                    + key + " comes from a reference; write " + form);
        }
    }

    private boolean isSecured(String listener) {
        String protocol = elements(PROTOCOLS)
                .map(pair -> pair.split(":", 2))
                .filter(pair -> pair.length == 2 && pair[0].strip().equalsIgnoreCase(listener))
                .map(pair -> pair[1].strip())
                .findFirst()
                .orElse(listener);
        return SECURED.contains(protocol.toUpperCase(Locale.ROOT))
                && elements("controller.listener.names").noneMatch(listener::equalsIgnoreCase);
    }

    private Stream<String> elements(String key) {
        return ConfigKey.elements(overridden.getOrDefault(key, "")).stream();
    }

    private static String withPrefix(String prefix, String typed) {
        return typed == null || typed.contains("://") ? typed : prefix + withHost(typed);
    }

    private static String withHost(String typed) {
        return PORT.matcher(typed).matches() ? "127.0.0.1:" + typed : typed;
    }

    List<SettingsSource> sources() {
        return sources;
    }

    /** What is wrong with the settings, in terms of the command line if it came from there. */
    static String inWords(String problem) {
        Matcher matcher = ERROR.matcher(problem);
        return matcher.matches() ? matcher.group(1) + " " + matcher.group(2).replace(PLAINTEXT, "") : problem;
    }
}
