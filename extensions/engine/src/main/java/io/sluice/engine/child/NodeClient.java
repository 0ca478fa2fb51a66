/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.child;

import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.util.Map;
import javax.net.ssl.SSLContext;

/** A child's HTTP client for its own node. It starts no thread before its first use. Thread-safe. */
public final class NodeClient {
    /** The child reads its key stores itself, because that takes Kafka's classes. */
    public interface Tls {
        SSLContext context(Map<String, String> settings) throws GeneralSecurityException;
    }

    private final Map<String, String> settings;
    private final Tls tls;
    private HttpClient http;

    public NodeClient(Map<String, String> settings, Tls tls) {
        this.settings = settings;
        this.tls = tls;
    }

    public URI url() {
        return URI.create(settings.get("sluice.node.url"));
    }

    public synchronized HttpClient http() {
        if (http == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY);
            if (url().getScheme().equals("https")) {
                try {
                    builder.sslContext(tls.context(settings));
                } catch (GeneralSecurityException e) {
                    throw new IllegalStateException(
                            "The certificates for the node's HTTPS can't be used: " + e.getMessage(), e);
                }
            }
            http = builder.build();
        }
        return http;
    }
}
