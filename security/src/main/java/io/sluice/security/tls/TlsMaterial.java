/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.tls;

import io.sluice.settings.InvalidConfigException;
import io.sluice.settings.value.Secret;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The keys and trusted certificates of a listener, checked and ready for handshakes. Immutable: a reload creates a new instance. */
public final class TlsMaterial {
    private final List<List<X509Certificate>> chains = new ArrayList<>();
    private final KeyManagerFactory keyManagers;
    private final TrustManagerFactory trustManagers;
    private final SSLContext context;

    TlsMaterial(StoreContent keys, Optional<Secret> keyPassword, Optional<StoreContent> trusted) {
        trustManagers = loadTrusted(trusted);
        try {
            // This store exists only in memory, so it needs no password.
            char[] none = new char[0];
            KeyStore store = emptyStore();
            for (KeyStore.PrivateKeyEntry entry : keys.privateKeys(keyPassword)) {
                List<X509Certificate> chain = Arrays.stream(entry.getCertificateChain())
                        .map(X509Certificate.class::cast)
                        .toList();
                check(entry.getPrivateKey(), chain);
                store.setKeyEntry("key" + chains.size(), entry.getPrivateKey(), none, entry.getCertificateChain());
                chains.add(chain);
            }
            keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keyManagers.init(store, none);
            context = SSLContext.getInstance("TLS");
            context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw keys.invalid(e.getMessage());
        }
    }

    private static TrustManagerFactory loadTrusted(Optional<StoreContent> trusted) {
        try {
            KeyStore store = null;
            if (trusted.isPresent()) {
                store = emptyStore();
                for (Certificate certificate : trusted.get().certificates()) {
                    store.setCertificateEntry("ca" + store.size(), certificate);
                }
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory;
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new InvalidConfigException(
                    trusted.map(StoreContent::origin).orElse("the trust store of the Java runtime") + ": "
                            + e.getMessage());
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static void check(PrivateKey key, List<X509Certificate> chain) throws GeneralSecurityException {
        if (!matches(key, chain.get(0))) {
            throw new GeneralSecurityException("the private key does not match the certificate "
                    + chain.get(0).getSubjectX500Principal());
        }
        for (int i = 1; i < chain.size(); i++) {
            if (!isIssuedBy(chain.get(i - 1), chain.get(i))) {
                throw new GeneralSecurityException("the chain is broken: "
                        + chain.get(i - 1).getSubjectX500Principal() + " is not followed by its issuer");
            }
        }
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    case "EdDSA" -> "EdDSA";
                    default ->
                        throw new GeneralSecurityException(
                                key.getAlgorithm() + " keys are not supported; use RSA or EC");
                });
        signature.initSign(key);
        signature.update((byte) 0);
        byte[] signed = signature.sign();
        try {
            signature.initVerify(certificate.getPublicKey());
            signature.update((byte) 0);
            return signature.verify(signed);
        } catch (SignatureException e) {
            return false;
        }
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** The listener's certificate, followed by its issuers. If the store has several keys, this is the chain of the first alias. */
    public List<X509Certificate> chain() {
        return chains.get(0);
    }

    public KeyManagerFactory keyManagers() {
        return keyManagers;
    }

    public TrustManagerFactory trustManagers() {
        return trustManagers;
    }

    /**
     * What a client must trust to reach this listener on every node, in PEM format. The own chain is included, because
     * a single node needs no trust store.
     */
    public String trustedPem() {
        X509TrustManager trust = (X509TrustManager) trustManagers.getTrustManagers()[0];
        return Stream.concat(
                        Arrays.stream(trust.getAcceptedIssuers()),
                        chains.stream().map(own -> own.get(own.size() - 1)))
                .distinct()
                .map(TlsMaterial::pem)
                .collect(Collectors.joining());
    }

    private static String pem(X509Certificate certificate) {
        try {
            String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded());
            return "-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n";
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that was read can't be written", e);
        }
    }

    /** The JDK's context with these keys and trusted certificates. */
    public SSLContext context() {
        return context;
    }

    /** When the first certificate in the key store expires. */
    public Instant notAfter() {
        return chains.stream()
                .flatMap(List::stream)
                .map(one -> one.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    Instant notBefore() {
        return chains.stream()
                .flatMap(List::stream)
                .map(one -> one.getNotBefore().toInstant())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Whether the chain leads to a certificate in the trust store. */
    boolean trustsItself() {
        X509TrustManager trust = (X509TrustManager) trustManagers.getTrustManagers()[0];
        return Arrays.stream(trust.getAcceptedIssuers())
                .anyMatch(root -> chain().stream().anyMatch(own -> own.equals(root) || isIssuedBy(own, root)));
    }
}
