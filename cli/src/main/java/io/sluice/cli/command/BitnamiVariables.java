/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.settings.Findings;
import io.sluice.settings.JaasText;
import io.sluice.settings.SettingsSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The users, certificates and defaults of the image {@code bitnami/kafka}. Its default user and password are left out. */
final class BitnamiVariables {
    static final String PREFIX = "KAFKA_CFG_";

    private static final Pattern CLIENT_AUTH_OF_LISTENER = Pattern.compile("KAFKA_TLS_(.+)_CLIENT_AUTH");

    private final Map<String, String> variables;
    private final ImageFiles files;
    private final Findings findings;

    /** @param variables those that {@link #sources} uses are removed */
    BitnamiVariables(Map<String, String> variables, ImageFiles files, Findings findings) {
        this.variables = variables;
        this.files = files;
        this.findings = findings;
    }

    /** Every underscore is a dot, except in the names of protocols and mechanisms. */
    static String key(String variable) {
        return variable.substring(PREFIX.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replaceFirst("^listener\\.name\\.sasl\\.(ssl|plaintext)\\.", "listener.name.sasl_$1.")
                .replace(".scram.sha.", ".scram-sha-");
    }

    /** None unless the variables were written for this image. A mounted configuration switches them off. */
    List<SettingsSource> sources() {
        boolean forThisImage = variables.keySet().stream()
                .anyMatch(name -> name.startsWith(PREFIX) || name.equals("KAFKA_CLIENT_USERS"));
        if (!forThisImage || files.ofBitnami("server.properties").isPresent()) {
            return List.of();
        }
        Map<String, String> defaults = new HashMap<>();
        defaults.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
        files.ofBitnami("kafka_jaas.conf").ifPresent(file -> defaults.put(ImageFiles.JAAS_FILE, file.toString()));
        return List.of(
                new SettingsSource("default of bitnami/kafka", defaults),
                new SettingsSource("KAFKA_TLS_*", certificates()),
                new SettingsSource("KAFKA_CLIENT_USERS", users()));
    }

    private Map<String, String> certificates() {
        Map<String, String> settings = new HashMap<>();
        settings.put("ssl.client.auth", take("KAFKA_TLS_CLIENT_AUTH", "required"));
        for (String name : List.copyOf(variables.keySet())) {
            Matcher listener = CLIENT_AUTH_OF_LISTENER.matcher(name);
            if (listener.matches() && !variables.get(name).isBlank()) {
                String prefix = "listener.name." + listener.group(1).toLowerCase(Locale.ROOT);
                settings.put(prefix + ".ssl.client.auth", variables.remove(name));
            }
        }
        String type = take("KAFKA_TLS_TYPE", "JKS").toUpperCase(Locale.ROOT);
        String ending = type.equals("PEM") ? ".pem" : ".jks";
        Optional<String> password = Optional.ofNullable(variables.remove("KAFKA_CERTIFICATE_PASSWORD"));
        files.ofBitnami("certs/kafka.keystore" + ending).ifPresent(chain -> {
            settings.put("ssl.keystore.type", type);
            settings.put(
                    "ssl.keystore.location",
                    type.equals("PEM") ? chain.resolveSibling("kafka.keystore.key") + "," + chain : chain.toString());
            password.ifPresent(secret -> settings.put("ssl.keystore.password", secret));
            password.ifPresent(secret -> settings.put("ssl.key.password", secret));
        });
        Optional.ofNullable(variables.remove("KAFKA_TLS_TRUSTSTORE_FILE"))
                .or(() -> files.ofBitnami("certs/kafka.truststore" + ending).map(Path::toString))
                .ifPresent(file -> {
                    settings.put("ssl.truststore.type", type);
                    settings.put("ssl.truststore.location", file);
                    password.ifPresent(secret -> settings.put("ssl.truststore.password", secret));
                });
        return settings;
    }

    /** Each user can log in with PLAIN, and with SCRAM if the cluster is new. */
    private Map<String, String> users() {
        Map<String, String> passwords = new LinkedHashMap<>();
        addUsers(passwords, "KAFKA_INTER_BROKER_USER", "KAFKA_INTER_BROKER_PASSWORD", "\\s*,\\s*");
        addUsers(passwords, "KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS", "[,;\\s]+");
        if (passwords.isEmpty()) {
            return Map.of();
        }
        StringBuilder jaas = new StringBuilder("org.apache.kafka.common.security.plain.PlainLoginModule required");
        List<String> scram = new ArrayList<>();
        passwords.forEach((user, password) -> {
            jaas.append(" \"user_" + JaasText.escape(user) + "\"=\"" + JaasText.escape(password) + "\"");
            scram.add("SCRAM-SHA-256=[name=" + user + ",password=" + password + "]");
            scram.add("SCRAM-SHA-512=[name=" + user + ",password=" + password + "]");
        });
        return Map.of("sasl.jaas.config", jaas + ";", "sluice.security.bootstrap.users", String.join("\n", scram));
    }

    private void addUsers(
            Map<String, String> passwords, String usersVariable, String passwordsVariable, String separator) {
        List<String> users = words(usersVariable, separator);
        List<String> secrets = words(passwordsVariable, separator);
        if (users.size() != secrets.size()) {
            findings.warn(usersVariable + ": without effect, because " + passwordsVariable
                    + " must have one password for each user; Sluice has no default user or password");
            return;
        }
        for (int i = 0; i < users.size(); i++) {
            passwords.put(users.get(i), secrets.get(i));
        }
    }

    private List<String> words(String variable, String separator) {
        String text = take(variable, "").strip();
        return text.isEmpty() ? List.of() : List.of(text.split(separator));
    }

    private String take(String variable, String otherwise) {
        return Objects.requireNonNullElse(variables.remove(variable), otherwise);
    }
}
