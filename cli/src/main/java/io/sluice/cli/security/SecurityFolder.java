/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.security;

import io.sluice.node.directory.OwnerOnly;
import io.sluice.settings.SavedText;
import io.sluice.settings.SavedText.Comments;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.SignatureException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The folder that {@code sluice security init} creates. Only its owner can read it.
 *
 * <pre>
 *   ca.pem, ca.key         the certificate authority; only renewal needs the key
 *   node.pem, node.key     the certificate that all nodes share
 *   first-users            the administrator, for a cluster that has never had a user
 *   broker[-N].properties  the settings of each node
 *   admin.password         for the console
 *   client.properties      lets a Kafka client log in as the administrator
 * </pre>
 */
public record SecurityFolder(Path path) {
    public static final String CLIENT_CONFIG = "client.properties";
    public static final String ADMIN_PASSWORD = "admin.password";
    public static final String AUTHORITY_CERTIFICATE = "ca.pem";

    private static final String AUTHORITY = "ca";
    private static final String NODE = "node";
    private static final String FIRST_USERS = "first-users";
    private static final int RANDOM_BYTES = 16;
    private static final int ITERATIONS = 4096;

    /** Nodes recognise each other by the first name, which no resolver knows. The others are for commands on a node's own machine. */
    private static final List<String> STANDARD_NAMES = List.of("node.sluice.invalid", "localhost", "127.0.0.1");

    /**
     * Writes all files. Nothing is written unless the certificates could be created.
     *
     * @param aliases more names for the certificate than the hosts of the nodes
     * @throws DirectoryNotEmptyException if the folder exists and contains anything
     */
    public void create(ClusterPlan plan, List<HostName> aliases) throws IOException, GeneralSecurityException {
        requireEmpty();
        Authority authority = Authority.create();
        KeyStore.PrivateKeyEntry certificate = authority.issue(names(plan, aliases));
        OwnerOnly.restrict(Files.createDirectories(path));
        write(AUTHORITY, authority.entry());
        write(NODE, certificate);
        writeAdministrator();
        for (int node = 1; node <= plan.size(); node++) {
            write(plan.fileName(node), String.join("\n", plan.addresses(node)) + "\n" + brokerSettings());
        }
    }

    private static Set<HostName> names(ClusterPlan plan, List<HostName> aliases) {
        Set<HostName> names = new LinkedHashSet<>(plan.hosts());
        names.addAll(aliases);
        STANDARD_NAMES.forEach(name -> names.add(new HostName(name)));
        return names;
    }

    /** Whether {@link #create} has written to it before. */
    public boolean exists() {
        return Files.exists(path.resolve(NODE + ".pem"));
    }

    /** How a folder that {@link #exists} differs from a new one. Keys, passwords and added settings do not count. */
    public List<String> differences(ClusterPlan plan, List<HostName> aliases)
            throws IOException, GeneralSecurityException {
        List<String> differences = new ArrayList<>();
        Set<String> has = normalized(certifiedNames());
        Set<String> wanted = normalized(names(plan, aliases));
        wanted.stream()
                .filter(name -> !has.contains(name))
                .forEach(name -> differences.add("the certificate lacks " + name));
        has.stream()
                .filter(name -> !wanted.contains(name))
                .forEach(name -> differences.add("the certificate also has " + name));
        Stream.of(AUTHORITY_CERTIFICATE, NODE + ".key", FIRST_USERS, ADMIN_PASSWORD, CLIENT_CONFIG)
                .filter(file -> !Files.exists(path.resolve(file)))
                .forEach(file -> differences.add(file + " is missing"));
        for (int node = 1; node <= plan.size(); node++) {
            String file = plan.fileName(node);
            if (!Files.exists(path.resolve(file))) {
                differences.add(file + " is missing");
                continue;
            }
            List<String> lines = read(file).lines().map(String::strip).toList();
            plan.addresses(node).stream()
                    .filter(line -> !lines.contains(line))
                    .findFirst()
                    .ifPresent(line -> differences.add(file + " lacks " + line));
        }
        return differences;
    }

    private static Set<String> normalized(Set<HostName> names) {
        return names.stream().map(HostName::normalized).collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<HostName> certifiedNames() throws IOException, GeneralSecurityException {
        Set<HostName> names = new LinkedHashSet<>();
        for (List<?> name :
                Objects.requireNonNullElse(certificate(NODE).getSubjectAlternativeNames(), List.<List<?>>of())) {
            names.add(new HostName(name.get(1).toString()));
        }
        return names;
    }

    /** Replaces the key and the certificate of the nodes. The new certificate has the names of the old one, and {@code more}. */
    public X509Certificate renew(List<HostName> more) throws IOException, GeneralSecurityException {
        Set<HostName> names = certifiedNames();
        names.addAll(more);
        var authority = new KeyStore.PrivateKeyEntry(key(AUTHORITY), new X509Certificate[] {certificate(AUTHORITY)});
        KeyStore.PrivateKeyEntry renewed = new Authority(authority).issue(names);
        try {
            renewed.getCertificate().verify(authority.getCertificate().getPublicKey());
        } catch (SignatureException e) {
            throw new GeneralSecurityException("ca.key is not the key of ca.pem", e);
        }
        write(NODE, renewed);
        return certificate(NODE);
    }

    private void requireEmpty() throws IOException {
        if (Files.exists(path)) {
            try (Stream<Path> files = Files.list(path)) {
                if (files.findAny().isPresent()) {
                    throw new DirectoryNotEmptyException(path.toString());
                }
            }
        }
    }

    private void writeAdministrator() throws IOException, GeneralSecurityException {
        String password = HexFormat.of().formatHex(random());
        write(ADMIN_PASSWORD, password + "\n");
        writeLogin("admin", password, path.resolve(AUTHORITY_CERTIFICATE));
    }

    /** Writes the file that creates the first user, and the settings with which a client logs in as that user. */
    public void writeLogin(String user, String password, Path trusted) throws IOException, GeneralSecurityException {
        write(FIRST_USERS, firstUser(user, password, 256) + firstUser(user, password, 512));
        write(CLIENT_CONFIG, """
                security.protocol=SASL_SSL
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=%s;
                """.formatted(location(trusted), jaasValue(user), jaasValue(password)));
    }

    /** The format has no escapes, so only the salted form can hold every password. */
    private static String firstUser(String user, String password, int bits) throws GeneralSecurityException {
        byte[] salt = random();
        byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits)
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, ITERATIONS, bits))
                .getEncoded();
        Base64.Encoder base64 = Base64.getEncoder();
        return "SCRAM-SHA-%s=[name=%s,iterations=%s,salt=\"%s\",saltedpassword=\"%s\"]\n"
                .formatted(bits, user, ITERATIONS, base64.encodeToString(salt), base64.encodeToString(salted));
    }

    private static byte[] random() {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    private String brokerSettings() {
        return """

                # TLS for clients and between nodes. Changed files are loaded without a restart.
                ssl.keystore.type=PEM
                ssl.keystore.location=%s,%s
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                inter.broker.listener.name=SASL_SSL
                sluice.cluster.tls=true

                # Logins. The file of first users is used only if the cluster has never had a user.
                sasl.enabled.mechanisms=SCRAM-SHA-512,SCRAM-SHA-256,PLAIN
                sluice.security.bootstrap.file=%s

                # Rights. Other users may do only what an ACL allows.
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:admin
                """.formatted(
                        location(NODE + ".key"),
                        location(NODE + ".pem"),
                        location(AUTHORITY_CERTIFICATE),
                        location(FIRST_USERS));
    }

    private String location(String file) {
        return location(path.resolve(file));
    }

    private static String location(Path file) {
        return escaped(file.toAbsolutePath().normalize().toString());
    }

    private static String jaasValue(String text) {
        return escaped('"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
    }

    /** A value in a properties file. Kafka's tools read such files as Latin-1, so only ASCII is safe. */
    private static String escaped(String value) {
        return value.chars()
                .mapToObj(c -> c < ' ' || c > '~' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }

    private X509Certificate certificate(String name) throws IOException, GeneralSecurityException {
        var in = new ByteArrayInputStream(read(name + ".pem").getBytes(StandardCharsets.UTF_8));
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }

    private String read(String name) throws IOException {
        try {
            return SavedText.of(Files.readAllBytes(path.resolve(name))).text(Comments.PEM);
        } catch (IllegalArgumentException e) {
            throw new IOException(name + " is not text in PEM format: " + e.getMessage(), e);
        }
    }

    private PrivateKey key(String name) throws IOException, GeneralSecurityException {
        String body = read(name + ".key").replaceAll("-----.*-----", "");
        return KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(body)));
    }

    private void write(String name, KeyStore.PrivateKeyEntry entry) throws IOException, GeneralSecurityException {
        write(name + ".key", pem("PRIVATE KEY", entry.getPrivateKey().getEncoded()));
        write(name + ".pem", pem("CERTIFICATE", entry.getCertificate().getEncoded()));
    }

    /** A running node never sees half a file, and can still read it if root has renewed it. Temporary files are created with mode 0600. */
    private void write(String name, String content) throws IOException {
        Path file = path.resolve(name);
        Path draft = Files.writeString(Files.createTempFile(path, name, ".new"), content);
        if (Files.exists(file)) {
            Files.setOwner(draft, Files.getOwner(file));
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }
}
