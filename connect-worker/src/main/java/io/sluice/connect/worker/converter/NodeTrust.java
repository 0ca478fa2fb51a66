/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/**
 * Checks the certificate chain of the worker's own node, but no host name. The worker calls the socket on which that node
 * listens, usually on loopback, and certificates have the names that others use.
 */
final class NodeTrust extends X509ExtendedTrustManager {
    private final X509TrustManager chains;

    private NodeTrust(X509TrustManager chains) {
        this.chains = chains;
    }

    /** With the certificate of the worker's Kafka clients, if they have one. */
    static SSLContext context(Map<String, String> worker) throws GeneralSecurityException {
        Map<String, String> settings = new HashMap<>(Utils.entriesWithPrefix(worker, "listeners.https."));
        settings.putAll(Utils.entriesWithPrefix(worker, "ssl.key", false));
        try (DefaultSslEngineFactory stores = new DefaultSslEngineFactory()) {
            stores.configure(new ConfigDef().withClientSslSupport().parse(settings));
            String password = settings.getOrDefault("ssl.key.password", settings.get("ssl.keystore.password"));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(stores.keystore(), password == null ? null : password.toCharArray());
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(stores.truststore());
            TrustManager[] node = {new NodeTrust((X509TrustManager) trust.getTrustManagers()[0])};
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), node, null);
            return context;
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chains.getAcceptedIssuers();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        chains.checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        chains.checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        chains.checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        chains.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        chains.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        chains.checkClientTrusted(chain, type);
    }
}
