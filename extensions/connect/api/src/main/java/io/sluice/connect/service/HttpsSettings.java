/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.Map;

/** How a worker calls nodes that serve HTTPS. Connect's REST client reads certificates only from key store files. */
final class HttpsSettings {
    private static final String PREFIX = "listeners.https.";

    private HttpsSettings() {}

    /**
     * Writes the trust store, which holds no secret.
     *
     * @param client the settings of the worker's Kafka clients. Their certificate, if any, is also used for HTTPS
     * @param hostCheck null if host names are not checked
     */
    static Map<String, String> of(String trustedPem, Path file, Map<String, String> client, String hostCheck)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate certificate : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(trustedPem.getBytes(US_ASCII)))) {
            store.setCertificateEntry("ca" + store.size(), certificate);
        }
        Files.createDirectories(file.getParent());
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, new char[0]);
        }
        Map<String, String> settings = new HashMap<>();
        settings.put(PREFIX + "ssl.truststore.type", "JKS");
        settings.put(PREFIX + "ssl.truststore.location", file.toAbsolutePath().toString());
        settings.put(PREFIX + "ssl.endpoint.identification.algorithm", hostCheck == null ? "" : hostCheck);
        if (!"PEM".equalsIgnoreCase(client.get("ssl.keystore.type"))) {
            client.forEach((key, value) -> {
                if (key.startsWith("ssl.key")) {
                    settings.put(PREFIX + key, value);
                }
            });
        }
        return settings;
    }
}
