/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import io.sluice.engine.secret.SecretCipher;
import io.sluice.engine.secret.SecretSyntax;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.security.engine.EngineResources;
import io.sluice.settings.ConfigKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings that give a connector's Kafka clients its derived login. They are stored as references, so that a new
 * port or certificate outdates none of them. Users neither see nor write them.
 */
final class LoginSettings {
    private static final String JAAS = "sasl.jaas.config";
    private static final String SERVERS = "bootstrap.servers";
    private static final String CLUSTER_ID = "sluice.cluster.id";
    private static final String STRICT = "sluice.strict";
    private static final String HISTORY = "schema.history.internal.";

    /** Connect gives these clients the worker's connection, so only the login differs. */
    private static final List<String> OVERRIDES =
            List.of("producer.override.", "consumer.override.", "admin.override.");

    /** MirrorMaker lays each of these over {@code target.cluster.}. */
    private static final List<String> MIRROR_CLIENTS = List.of("target.", "producer.", "consumer.", "admin.");

    /** All that a node's connection can have, besides the servers. The worker leaves out what its own lacks. */
    private static final List<String> CONNECTION = List.of(
            "security.protocol",
            "sasl.mechanism",
            "ssl.endpoint.identification.algorithm",
            "ssl.truststore.type",
            "ssl.truststore.certificates",
            "ssl.keystore.type",
            "ssl.keystore.location",
            "ssl.keystore.password",
            "ssl.keystore.key",
            "ssl.keystore.certificate.chain",
            "ssl.key.password");

    private static final Pattern OWN_CONNECTION =
            Pattern.compile("(producer|consumer|admin)\\.override\\.(sasl|ssl|security|bootstrap)\\..*");

    /** Every Kafka client would start such a provider, with access to all files and variables. */
    private static final Pattern OWN_PROVIDERS = Pattern.compile("(.*\\.)?config\\.providers");

    private LoginSettings() {}

    static boolean isInternal(String value) {
        return value != null && SecretSyntax.INTERNAL_REFERENCE.matcher(value).matches();
    }

    /** Refuses settings with which a connector would leave the rights of its user. */
    static void requireAllowed(Map<String, String> given) {
        given.forEach((name, value) -> {
            if (value != null && OWN_CONNECTION.matcher(name).matches()) {
                refuse(name, "the node connects a connector to this cluster, as the user in sluice.user");
            } else if (value != null && OWN_PROVIDERS.matcher(name).matches()) {
                refuse(name, "${file:PATH:KEY} and ${env:NAME} work without it");
            } else if (isInternal(value)) {
                refuse(name, "only the node may use this kind of reference");
            } else if (namesOffsetsTopic(name, value)) {
                refuse(name, "this topic holds the positions of all sources");
            }
        });
    }

    /** Every connector's login may use this topic, but only for its offsets. */
    private static boolean namesOffsetsTopic(String name, String value) {
        return !name.equals("offsets.storage.topic")
                && !name.endsWith(".exclude")
                && ConfigKey.elements(value).contains(EngineResources.CONNECT_OFFSETS);
    }

    /** The JAAS configuration that {@link #of} has put into these settings. */
    static Optional<String> storedLogin(SecretCipher cipher, String connector, Map<String, String> stored) {
        String name = OVERRIDES.get(0) + JAAS;
        Matcher reference = SecretSyntax.INTERNAL_REFERENCE.matcher(stored.getOrDefault(name, ""));
        return reference.matches() ? cipher.decrypt(connector, name, reference.group(2)) : Optional.empty();
    }

    private static void refuse(String name, String reason) {
        throw Problem.of(ProblemKind.BAD_CONFIG, "Remove the setting " + Problem.quoted(name) + ": " + reason + ".")
                .asException();
    }

    /** @param settings all those of the user */
    static Map<String, String> of(SecretCipher cipher, String connector, String jaas, Map<String, String> settings) {
        Map<String, String> login = new TreeMap<>();
        OVERRIDES.forEach(prefix -> login.put(prefix + JAAS, jaas));
        String type = Objects.requireNonNullElse(settings.get("connector.class"), "");
        if (settings.get(HISTORY + "kafka.topic") != null && !namesServers(settings, HISTORY)) {
            login.put(HISTORY + "kafka." + SERVERS, ofNode(SERVERS));
            connect(login, HISTORY + "producer.", jaas);
            connect(login, HISTORY + "consumer.", jaas);
        }
        if (type.matches("(.*\\.)?Mirror(Source|Checkpoint|Heartbeat)(Connector)?")
                && MIRROR_CLIENTS.stream().noneMatch(prefix -> namesServers(settings, prefix))) {
            login.put("target.cluster." + SERVERS, ofNode(SERVERS));
            connect(login, "target.cluster.", jaas);
        }
        if (type.matches("(.*\\.)?IcebergSink(Connector)?") && !namesServers(settings, "iceberg.kafka.")) {
            login.put("iceberg.kafka." + SERVERS, ofNode(SERVERS));
            connect(login, "iceberg.kafka.", jaas);
        }
        if ((isJdbcSink(type) || type.strip().matches("((.*\\.)?Files|(io\\.sluice\\..*)?Mongo)Sink(Connector)?"))
                && !namesServers(settings, "sluice.admin.")) {
            login.put("sluice.admin." + SERVERS, ofNode(SERVERS));
            connect(login, "sluice.admin.", jaas);
        }
        login.replaceAll((name, value) -> name.endsWith(JAAS)
                ? SecretSyntax.reference(SecretSyntax.LOGIN, cipher.encrypt(connector, name, value))
                : value);
        return login;
    }

    /** A sink stores its offsets or notes under the cluster's id. One that was created without the id keeps its rows. */
    static Map<String, String> clusterId(Map<String, String> settings, Map<String, String> stored) {
        return keepsCopy(settings.get("connector.class")) && (stored.isEmpty() || stored.containsKey(CLUSTER_ID))
                ? Map.of(CLUSTER_ID, ofNode(CLUSTER_ID))
                : Map.of();
    }

    /**
     * Marks a new sink. One without the mark keeps its tables, and ignores the settings of other sinks as it always
     * did. The value does not matter, but a reference hides it from users.
     */
    static Map<String, String> strict(Map<String, String> settings, Map<String, String> stored) {
        boolean isNew = !isOwnSink(Objects.requireNonNullElse(stored.get("connector.class"), ""));
        return keepsCopy(settings.get("connector.class")) && (isNew || stored.containsKey(STRICT))
                ? Map.of(STRICT, ofNode(CLUSTER_ID))
                : Map.of();
    }

    private static boolean keepsCopy(String type) {
        return isJdbcSink(type) || isOwnSink(type);
    }

    static boolean isOwnSink(String type) {
        return type.strip().matches("(io\\.sluice\\..*)?(Jdbc|Mongo|Elasticsearch)Sink(Connector)?");
    }

    private static boolean isJdbcSink(String type) {
        return type.strip().matches("(.*\\.)?JdbcSink(Connector)?");
    }

    /** Such clients go to another cluster, which must not get a login of this one. */
    private static boolean namesServers(Map<String, String> settings, String prefix) {
        return settings.entrySet().stream()
                .anyMatch(setting -> setting.getValue() != null
                        && setting.getKey().startsWith(prefix)
                        && setting.getKey().endsWith(SERVERS));
    }

    private static void connect(Map<String, String> login, String prefix, String jaas) {
        login.put(prefix + JAAS, jaas);
        CONNECTION.forEach(name -> login.put(prefix + name, ofNode(name)));
    }

    private static String ofNode(String name) {
        return SecretSyntax.reference(SecretSyntax.NODE, name);
    }
}
