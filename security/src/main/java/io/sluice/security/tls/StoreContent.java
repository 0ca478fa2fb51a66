/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.tls;

import io.sluice.settings.InvalidConfigException;
import io.sluice.settings.ListenerSettings;
import io.sluice.settings.SavedText;
import io.sluice.settings.SavedText.Comments;
import io.sluice.settings.value.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bytes of a key store or trust store at one moment. Comparing two of them shows whether the store has changed.
 *
 * @param origin the setting that it came from, for error messages
 * @param type JKS, PKCS12 or PEM
 */
record StoreContent(String origin, String type, Secret content, Optional<Secret> password) {
    private static final String PEM = "PEM";
    private static final int FILE_BYTES_MAX = 16 << 20;

    static StoreContent keys(ListenerSettings settings) {
        return read(settings, "ssl.keystore", List.of("ssl.keystore.key", "ssl.keystore.certificate.chain"))
                .orElseThrow(() -> new InvalidConfigException("the listener " + settings.name()
                        + " uses TLS but has no key; set ssl.keystore.location, or run sluice security init"));
    }

    static Optional<StoreContent> trusted(ListenerSettings settings) {
        return read(settings, "ssl.truststore", List.of("ssl.truststore.certificates"));
    }

    private static Optional<StoreContent> read(ListenerSettings settings, String store, List<String> inlineKeys) {
        String locationKey = store + ".location";
        String location = settings.string(locationKey);
        List<String> inline = inlineKeys.stream()
                .filter(key -> settings.secret(key).isPresent())
                .toList();
        if (!inline.isEmpty()) {
            String origin = settings.keyOf(inline.get(0));
            if (location != null) {
                throw new InvalidConfigException(
                        origin + " and " + settings.keyOf(locationKey) + ": set only one of them");
            }
            return Optional.of(pem(origin, inline.stream().map(settings::string)));
        }
        if (location == null) {
            return Optional.empty();
        }
        String origin = settings.keyOf(locationKey) + "=" + location;
        String type = settings.string(store + ".type").toUpperCase(Locale.ROOT);
        return Optional.of(
                type.equals(PEM)
                        ? pem(origin, settings.list(locationKey).stream().map(file -> readText(origin, file)))
                        : new StoreContent(
                                origin, type, readFile(origin, location), settings.password(store + ".password")));
    }

    private static StoreContent pem(String origin, Stream<String> texts) {
        return new StoreContent(origin, PEM, Secret.of(texts.collect(Collectors.joining("\n"))), Optional.empty());
    }

    private static String readText(String origin, String file) {
        byte[] bytes = readFile(origin, file).bytes();
        try {
            return SavedText.of(bytes).text(Comments.PEM);
        } catch (IOException | IllegalArgumentException binary) {
            throw new InvalidConfigException(origin + ": " + file + " is not text in PEM format: " + binary.getMessage()
                    + ", or check the type of the store");
        }
    }

    private static Secret readFile(String origin, String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new IOException("it is larger than " + FILE_BYTES_MAX + " bytes");
            }
            return Secret.of(bytes);
        } catch (IOException e) {
            String reason = e instanceof NoSuchFileException
                    ? "no such file"
                    : e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
            throw new InvalidConfigException(origin + ": can't read " + file + ": " + reason);
        }
    }

    /** The private keys with their chains, ordered by alias. */
    List<KeyStore.PrivateKeyEntry> privateKeys(Optional<Secret> keyPassword) throws GeneralSecurityException {
        if (type.equals(PEM)) {
            Pem pem = new Pem(content);
            Certificate[] chain = pem.certificates().toArray(Certificate[]::new);
            return List.of(
                    new KeyStore.PrivateKeyEntry(pem.key(chain[0].getPublicKey().getAlgorithm(), keyPassword), chain));
        }
        Secret secret = keyPassword
                .or(() -> password)
                .orElseThrow(() -> new GeneralSecurityException(
                        "a " + type + " store needs ssl.keystore.password; for a PEM file, set ssl.keystore.type=PEM"));
        KeyStore store = open();
        List<KeyStore.PrivateKeyEntry> keys = new ArrayList<>();
        for (String alias : new TreeSet<>(Collections.list(store.aliases()))) {
            try {
                if (store.getKey(alias, secret.chars()) instanceof PrivateKey key) {
                    keys.add(new KeyStore.PrivateKeyEntry(key, store.getCertificateChain(alias)));
                }
            } catch (UnrecoverableKeyException e) {
                throw new GeneralSecurityException("can't decrypt the private key; check ssl.key.password", e);
            }
        }
        if (keys.isEmpty()) {
            throw new GeneralSecurityException("found no private key");
        }
        return keys;
    }

    List<Certificate> certificates() throws GeneralSecurityException {
        if (type.equals(PEM)) {
            return new Pem(content).certificates();
        }
        KeyStore store = open();
        List<Certificate> certificates = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            Optional.ofNullable(store.getCertificate(alias)).ifPresent(certificates::add);
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("found no certificate; a PKCS12 store needs its password");
        }
        return certificates;
    }

    private KeyStore open() throws GeneralSecurityException {
        if (password.filter(Secret::isEmpty).isEmpty()) {
            return open(password);
        }
        try {
            return open(password);
        } catch (GeneralSecurityException hasPassword) {
            // An empty setting may also mean "none", with which Java reads a store without checking it.
            return open(Optional.empty());
        }
    }

    private KeyStore open(Optional<Secret> secret) throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        try {
            store.load(
                    new ByteArrayInputStream(content.bytes()),
                    secret.map(Secret::chars).orElse(null));
            return store;
        } catch (IOException e) {
            throw new GeneralSecurityException(
                    e.getCause() instanceof UnrecoverableKeyException
                            ? "the password is wrong"
                            : "this is not a " + type + " store; check the type",
                    e);
        }
    }

    InvalidConfigException invalid(String problem) {
        return new InvalidConfigException(origin + ": " + problem);
    }
}
