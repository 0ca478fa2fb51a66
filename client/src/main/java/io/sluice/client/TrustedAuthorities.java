/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Reads the certificates of a private CA from a PEM file. */
final class TrustedAuthorities {
    private static final byte DER_SEQUENCE = 0x30;

    private TrustedAuthorities() {}

    static SSLContext read(Path pem) {
        try (InputStream in = new ByteArrayInputStream(plain(Files.readAllBytes(pem)))) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            if (store.size() == 0) {
                throw new CertificateException("the file is empty");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("could not read certificates from " + pem + ": " + e, e);
        }
    }

    /**
     * Java silently skips a certificate that follows a byte-order mark. PEM is ASCII, so dropping all other bytes removes marks and undoes UTF-16. A
     * binary certificate stays as it is.
     */
    private static byte[] plain(byte[] file) {
        if (file.length > 0 && file[0] == DER_SEQUENCE) {
            return file;
        }
        ByteArrayOutputStream ascii = new ByteArrayOutputStream();
        for (byte next : file) {
            if (next > 0) {
                ascii.write(next);
            }
        }
        return ascii.toByteArray();
    }

    /** Whether a connection failed because of the node's certificate. */
    static boolean rejected(Throwable failure) {
        return failure != null && (failure instanceof CertificateException || rejected(failure.getCause()));
    }
}
