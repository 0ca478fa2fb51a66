/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.security;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The certificate authority of a cluster. Java has no public API that signs certificates, so this class runs the {@code keytool} that every Java
 * runtime includes.
 */
record Authority(KeyStore.PrivateKeyEntry entry) {
    private static final int AUTHORITY_DAYS = 7_300;
    /** The longest validity that Apple's systems accept. */
    private static final int NODE_DAYS = 825;

    private static final String ALIAS = "authority";
    private static final String NEW_ALIAS = "new";
    private static final String PASSWORD_VARIABLE = "SLUICE_STORE_PASSWORD";

    static Authority create() throws IOException, GeneralSecurityException {
        // A client of several clusters tells their authorities apart by name.
        String name = "CN=Sluice CA " + UUID.randomUUID().toString().substring(0, 8);
        return new Authority(generate(
                Optional.empty(), name, AUTHORITY_DAYS, List.of("bc:c=ca:true,pathlen:0", "ku:c=keyCertSign,cRLSign")));
    }

    /** A new key and certificate for nodes, which are both servers and clients of each other. */
    KeyStore.PrivateKeyEntry issue(Collection<HostName> names) throws IOException, GeneralSecurityException {
        String alternatives = names.stream()
                .map(name -> (name.isAddress() ? "ip:" : "dns:") + name.text())
                .collect(Collectors.joining(","));
        return generate(
                Optional.of(entry),
                "CN=Sluice node",
                NODE_DAYS,
                List.of("san=" + alternatives, "ku:c=digitalSignature", "eku=serverAuth,clientAuth"));
    }

    private static KeyStore.PrivateKeyEntry generate(
            Optional<KeyStore.PrivateKeyEntry> signer, String subject, int days, List<String> extensions)
            throws IOException, GeneralSecurityException {
        String password = UUID.randomUUID().toString();
        var protection = new KeyStore.PasswordProtection(password.toCharArray());
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        // Valid since yesterday, because the clocks of other machines may be behind.
        List<String> options =
                new ArrayList<>(List.of("-dname", subject, "-startdate", "-1d", "-validity", String.valueOf(days)));
        options.addAll(List.of("-genkeypair", "-alias", NEW_ALIAS, "-keyalg", "EC", "-groupname", "secp256r1"));
        extensions.forEach(extension -> options.addAll(List.of("-ext", extension)));
        if (signer.isPresent()) {
            store.setEntry(ALIAS, signer.get(), protection);
            options.addAll(List.of("-signer", ALIAS));
        }
        Path file = Files.createTempFile("sluice-", ".p12");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, protection.getPassword());
            }
            keytool(file, password, options);
            return (KeyStore.PrivateKeyEntry) KeyStore.getInstance(file.toFile(), protection.getPassword())
                    .getEntry(NEW_ALIAS, protection);
        } finally {
            Files.delete(file);
        }
    }

    private static void keytool(Path store, String password, List<String> options) throws IOException {
        String program =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        List<String> command = new ArrayList<>(List.of(program, "-J-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-keystore", store.toString(), "-storepass:env", PASSWORD_VARIABLE));
        command.addAll(options);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(PASSWORD_VARIABLE, password);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(program + " failed: " + output);
        }
    }
}
