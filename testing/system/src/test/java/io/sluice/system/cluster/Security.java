/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import io.sluice.system.connect.ConnectNode;
import io.sluice.system.connect.LoadedCli;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The files that {@code sluice security init} has written, and the administrator's login. */
public record Security(Path folder) {
    static Security init(Path folder, List<String> hosts) {
        LoadedCli.run(ConnectNode.command("security", "init", folder.toString(), "--host", String.join(",", hosts)));
        return new Security(folder);
    }

    public Path authority() {
        return folder.resolve("ca.pem");
    }

    public Path clientFile() {
        return folder.resolve("client.properties");
    }

    Path ofNode(int id) {
        return folder.resolve("broker-" + id + ".properties");
    }

    Properties client() {
        try (var reader = Files.newBufferedReader(clientFile())) {
            Properties settings = new Properties();
            settings.load(reader);
            return settings;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String authorization() {
        try {
            String login = "admin:"
                    + Files.readString(folder.resolve("admin.password")).strip();
            return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public HttpClient httpClient() {
        try (InputStream pem = Files.newInputStream(authority())) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return HttpClient.newBuilder().sslContext(context).build();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
