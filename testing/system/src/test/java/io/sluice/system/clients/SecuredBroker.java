/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.TokenIssuer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A broker with ACLs and a listener for each security protocol. Every password in its configuration contains {@link #MARK}. */
final class SecuredBroker implements AutoCloseable {
    static final String MARK = "Mark3dS3cret";

    /** A super user in the JAAS text. */
    static final String ADMIN = "admin";

    /** A user without rights, who has SCRAM credentials, a certificate and a token. */
    static final String ALICE = "alice";

    /** The listeners. */
    enum Port {
        SASL_SSL("SASL_SSL"),
        SASL_PLAINTEXT("SASL_PLAINTEXT"),
        TLS("SSL"),
        MUTUAL_TLS("SSL"),
        SHORT_SESSIONS("SASL_SSL");

        final String protocol;

        Port(String protocol) {
            this.protocol = protocol;
        }
    }

    final TokenIssuer issuer = new TokenIssuer();
    final TestCertificate authority = TestCertificate.authority("CN=ca");
    final TestCertificate server = authority.localhost();
    final TestCertificate alice = authority.issue("CN=" + ALICE);
    final SluiceProcess process;

    private final Path folder;
    private final Map<Port, Integer> ports = new EnumMap<>(Port.class);

    /** The broker writes only below {@code folder/written}. */
    SecuredBroker(Path folder, String logLevel) throws IOException {
        this.folder = folder;
        Iterator<Integer> free = ReservedPorts.next(Port.values().length).iterator();
        Stream.of(Port.values()).forEach(port -> ports.put(port, free.next()));
        Map<String, String> settings = new HashMap<>(server.settings());
        settings.putAll(issuer.settings(folder));
        settings.put("listeners", forEachPort(port -> port + "://" + address(port)));
        settings.put("listener.security.protocol.map", forEachPort(port -> port + ":" + port.protocol));
        settings.put("listener.name.mutual_tls.ssl.client.auth", "required");
        settings.put("listener.name.short_sessions.connections.max.reauth.ms", "2000");
        settings.put("ssl.principal.mapping.rules", "RULE:CN=(.*)/$1/");
        settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER");
        settings.put(
                "sasl.jaas.config",
                module("PLAIN") + " user_admin=\"${file:" + write("password", password(ADMIN)) + "}\";");
        settings.put(
                "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config", module("SCRAM") + " password=" + MARK + ";");
        settings.put("listener.name.cluster.ssl.keystore.password", MARK);
        settings.put("sasl.oauthbearer.client.credentials.client.secret", MARK);
        String user = "=[name=" + ALICE + ",password=" + password(ALICE) + "]\n";
        settings.put(
                "sluice.security.bootstrap.file",
                write("first-users", "SCRAM-SHA-256" + user + "SCRAM-SHA-512" + user));
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:" + ADMIN);
        settings.put("sluice.http.listen", "127.0.0.1:0");
        settings.put("sluice.authentication.timeout.ms", "90000");
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("offsets.topic.num.partitions", "1");
        Path written = Files.createDirectory(folder.resolve("written"));
        process = SluiceProcess.in(written.resolve("data"))
                .config(Path.of(write("broker.properties", settings)))
                .option("--log-level", logLevel)
                .option("--log-file", written.resolve("log"))
                .start();
    }

    static String password(String user) {
        return MARK + "-ü-" + user;
    }

    int port(Port port) {
        return ports.get(port);
    }

    String address(Port port) {
        return "127.0.0.1:" + port(port);
    }

    /** Settings of a Java client without SASL. */
    Map<String, Object> client(Port port) {
        Map<String, Object> settings =
                new HashMap<>(port == Port.MUTUAL_TLS ? alice.settings() : authority.trustSettings());
        settings.put("bootstrap.servers", address(port));
        settings.put("security.protocol", port.protocol);
        return settings;
    }

    /** @param password the token, for OAUTHBEARER */
    Map<String, Object> client(Port port, String mechanism, String user, String password) {
        Map<String, Object> settings = client(port);
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config", module(mechanism) + " username=\"" + user + "\" password=\"" + password + "\";");
        if (mechanism.equals("OAUTHBEARER")) {
            settings.put("sasl.login.callback.handler.class", FixedToken.class.getName());
        }
        return settings;
    }

    Map<String, Object> admin() {
        return client(Port.SASL_SSL, "PLAIN", ADMIN, password(ADMIN));
    }

    /** Writes a file and returns its path. */
    String write(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content).toString();
    }

    String write(String name, Map<String, ?> settings) throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        properties.store(text, null);
        return write(name, text.toString(UTF_8));
    }

    private static String module(String mechanism) {
        String name = switch (mechanism) {
            case "PLAIN" -> "plain.Plain";
            case "OAUTHBEARER" -> "oauthbearer.OAuthBearer";
            default -> "scram.Scram";
        };
        return "org.apache.kafka.common.security." + name + "LoginModule required";
    }

    private static String forEachPort(Function<Port, String> element) {
        return Stream.of(Port.values()).map(element).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        process.close();
    }
}
