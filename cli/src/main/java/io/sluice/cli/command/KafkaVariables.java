/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.settings.Findings;
import io.sluice.settings.SavedText;
import io.sluice.settings.SettingsSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns environment variables into settings by the rules of Kafka's usual container images. Each variable is a source of
 * its own, so that a finding names it.
 *
 * <pre>
 *   KAFKA_A_B__C___D     a.b_c-d   apache/kafka, confluentinc/cp-kafka
 *   KAFKA_CFG_A_B        a.b       bitnami/kafka; see also {@link BitnamiVariables}
 * </pre>
 */
final class KafkaVariables {
    private static final String PREFIX = "KAFKA_";
    private static final String ADVERTISED = "KAFKA_ADVERTISED_LISTENERS";
    private static final Pattern JAAS_OPTION =
            Pattern.compile("-Djava\\.security\\.auth\\.login\\.config=[\"']?([^\\s\"']+)");

    /** What images say about themselves, and what Kubernetes says about services whose names begin with "kafka". */
    private static final Pattern NO_SETTING = Pattern.compile("(?s)KAFKA_(VERSION|HOME)=.*"
            + "|\\w+_(SERVICE_HOST|SERVICE_PORT\\w*|PORT_\\d+_(TCP|UDP|SCTP)\\w*)=.*|\\w+_PORT=(tcp|udp|sctp)://.*");

    /** The variables that are not used yet. */
    private final Map<String, String> variables = new TreeMap<>();

    private final ImageFiles files;
    private final Findings findings;
    private final Map<String, String> defaults;
    private final List<SettingsSource> belowFile = new ArrayList<>();
    private final List<SettingsSource> aboveFile = new ArrayList<>();

    KafkaVariables(Map<String, String> environment, ImageFiles files, Findings findings) {
        this.files = files;
        this.findings = findings;
        environment.forEach((name, value) -> {
            if ((name.startsWith(PREFIX) || name.equals("CLUSTER_ID"))
                    && !NO_SETTING.matcher(name + "=" + value).matches()) {
                variables.put(name, value);
            }
        });
        String advertised = variables.getOrDefault(ADVERTISED, "");
        defaults = advertised.isBlank()
                ? Map.of()
                : Map.of("listeners", advertised.replaceAll("://[^,]*:", "://0.0.0.0:"));
        files.dataOnVolume()
                .ifPresent(folder -> belowFile.add(new SettingsSource("volume", Map.of("log.dir", folder.toString()))));
        belowFile.addAll(new BitnamiVariables(variables, files, findings).sources());
        readSpecialVariables();
        variables.forEach((name, value) -> {
            if (!name.startsWith(BitnamiVariables.PREFIX)) {
                add(name, key(name), asProperty(name, value));
            }
        });
        readBitnamiKeys();
    }

    /** Without {@code listeners}, the advertised ones are bound on every interface. */
    Map<String, String> defaults() {
        return defaults;
    }

    /** What a configuration file overrides. */
    List<SettingsSource> belowFile() {
        return belowFile;
    }

    /** What overrides a configuration file; later ones win. */
    List<SettingsSource> aboveFile() {
        return aboveFile;
    }

    private static String key(String variable) {
        return variable.substring(PREFIX.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace("...", "-")
                .replace("..", "_");
    }

    private void readBitnamiKeys() {
        boolean mounted = files.ofBitnami("server.properties").isPresent();
        variables.forEach((name, value) -> {
            if (name.startsWith(BitnamiVariables.PREFIX) && mounted) {
                findings.warn(name + ": without effect, because a server.properties is mounted");
            } else if (name.startsWith(BitnamiVariables.PREFIX)) {
                add(name, BitnamiVariables.key(name), asProperty(name, value));
            }
        });
    }

    /** The images write the value into a {@code .properties} file, so a backslash escapes a character or joins two lines. */
    private String asProperty(String name, String value) {
        String line = "key=" + value.replace("\r", "").replaceAll("(?<!\\\\)\n", "\\\\n");
        try {
            return SavedText.of(line).properties().get("key");
        } catch (IllegalArgumentException malformed) {
            findings.refuse(name + ": " + malformed.getMessage());
            return value;
        }
    }

    private void readSpecialVariables() {
        for (String name : List.of("CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID")) {
            add(name, "sluice.cluster.id", variables.remove(name));
        }
        Matcher jaas = JAAS_OPTION.matcher(variables.getOrDefault("KAFKA_OPTS", ""));
        if (jaas.find()) {
            add("KAFKA_OPTS (java.security.auth.login.config)", ImageFiles.JAAS_FILE, jaas.group(1));
            variables.put("KAFKA_OPTS", jaas.replaceAll("").replaceAll("[\"']", ""));
        }
        for (String name : List.copyOf(variables.keySet())) {
            if (name.endsWith("_OPTS") && !variables.remove(name).isBlank()) {
                findings.warn(name + ": options for the JVM are without effect here; use SLUICE_JAVA_OPTS");
            }
        }
        readStore("KEYSTORE");
        readCredentials("KEY");
        // The images need no trust store unless clients have certificates, so the file may be missing.
        String trustStore = variables.getOrDefault("KAFKA_SSL_TRUSTSTORE_FILENAME", "");
        if (variables.getOrDefault("KAFKA_SSL_CLIENT_AUTH", "").startsWith("re")
                || Files.exists(files.secret(trustStore))) {
            readStore("TRUSTSTORE");
        }
    }

    private void readStore(String store) {
        String name = variables.remove("KAFKA_SSL_" + store + "_FILENAME");
        if (name != null) {
            variables.remove("KAFKA_SSL_" + store + "_LOCATION");
            add(
                    "KAFKA_SSL_" + store + "_FILENAME",
                    key("KAFKA_SSL_" + store + "_LOCATION"),
                    files.secret(name).toString());
        }
        readCredentials(store);
    }

    /** If a listener needs a password that can't be read, the check of its store refuses the start. */
    private void readCredentials(String store) {
        String variable = "KAFKA_SSL_" + store + "_CREDENTIALS";
        String name = variables.remove(variable);
        if (name == null) {
            return;
        }
        Path file = files.secret(name);
        try {
            String password = "KAFKA_SSL_" + store + "_PASSWORD";
            add(variable, key(password), SavedText.of(Files.readAllBytes(file)).text());
            variables.remove(password);
        } catch (IllegalArgumentException notText) {
            findings.warn(variable + ": without effect, because of " + file + ": " + notText.getMessage());
        } catch (IOException unreadable) {
            // People put the password itself here, so the name of the file is not quoted.
            findings.warn(variable + ": without effect, because it names no readable file in " + files.secret(""));
        }
    }

    /** @param value null if the variable is not set */
    private void add(String variable, String key, String value) {
        if (value != null) {
            aboveFile.add(new SettingsSource(variable, Map.of(key, value)));
        }
    }
}
