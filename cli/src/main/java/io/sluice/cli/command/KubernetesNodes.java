/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cli.connection.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Reads the labels of nodes from the Kubernetes API. A pod inherits only zone and region, and only since Kubernetes 1.35. */
record KubernetesNodes(Map<String, String> environment, Path credentials) {
    private static final int TIMEOUT_MS = 30_000;

    /** Empty if the node has no such label. */
    String label(String node, String label) {
        try {
            return get(node).path("metadata").path("labels").path(label).asText();
        } catch (IOException | GeneralSecurityException | URISyntaxException e) {
            throw CommandFailure.failed("can't read the Kubernetes node " + node + ": " + e.getMessage(), e);
        }
    }

    private JsonNode get(String node) throws IOException, GeneralSecurityException, URISyntaxException {
        String host = variable("KUBERNETES_SERVICE_HOST");
        int port = Integer.parseInt(variable("KUBERNETES_SERVICE_PORT"));
        URI address = new URI("https", null, host, port, "/api/v1/nodes/" + node, null, null);
        var request = (HttpsURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        try {
            request.setSSLSocketFactory(tls().getSocketFactory());
            request.setConnectTimeout(TIMEOUT_MS);
            request.setReadTimeout(TIMEOUT_MS);
            request.setInstanceFollowRedirects(false);
            request.setRequestProperty("Accept", "application/json");
            request.setRequestProperty(
                    "Authorization", "Bearer " + Files.readString(file("token")).strip());
            return switch (request.getResponseCode()) {
                case HttpURLConnection.HTTP_OK -> new ObjectMapper().readTree(request.getInputStream());
                case HttpURLConnection.HTTP_FORBIDDEN ->
                    throw new IOException("the service account needs a ClusterRole that may get nodes");
                default -> throw new IOException(address + " answers with status " + request.getResponseCode());
            };
        } finally {
            request.disconnect();
        }
    }

    private SSLContext tls() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(file("ca.crt"))) {
            for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry("authority-" + trusted.size(), authority);
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private String variable(String name) {
        if (!environment.containsKey(name)) {
            throw CommandFailure.usage(name + " is not set: run this command in a pod");
        }
        return environment.get(name);
    }

    private Path file(String name) {
        Path file = credentials.resolve(name);
        if (!Files.isReadable(file)) {
            throw CommandFailure.usage(
                    "can't read " + file + "; Kubernetes creates it in pods that have a service account");
        }
        return file;
    }
}
