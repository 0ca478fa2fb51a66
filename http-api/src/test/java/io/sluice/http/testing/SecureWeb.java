/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.testing;

import static io.sluice.http.testing.Web.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.metadata.Controller.UserChange;
import io.sluice.cluster.security.Principal;
import io.sluice.cluster.security.ScramCredential;
import io.sluice.cluster.security.ScramMechanism;
import io.sluice.cluster.security.Secret;
import io.sluice.cluster.security.acl.Acl;
import io.sluice.cluster.security.acl.AclFilter;
import io.sluice.cluster.security.acl.Operation;
import io.sluice.cluster.security.acl.Resource;
import io.sluice.log.ErrorCode;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.TokenIssuer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A node with HTTPS, all login methods and the authorizer. Its super user is {@code root}; any other name can log in with a token. */
public final class SecureWeb implements AutoCloseable {
    public static final TestCertificate AUTHORITY = TestCertificate.authority("CN=ca");
    public static final TokenIssuer ISSUER = new TokenIssuer();
    public static final String ROOT = "root";

    public final Web web;
    public final HttpClient client = client(null);
    private final Map<String, String> tokens = new ConcurrentHashMap<>();
    private String rootCookie;

    public SecureWeb(Path folder, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(AUTHORITY.localhost().settings());
        settings.putAll(ISSUER.settings(Files.createDirectories(folder)));
        settings.putAll(Map.of(
                "sluice.http.listen",
                "https://127.0.0.1:0",
                "sluice.http.authentication",
                "basic,bearer,certificate",
                "ssl.client.auth",
                "requested",
                "ssl.principal.mapping.rules",
                "RULE:^CN=(.*),O=staff$/$1/",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:" + ROOT));
        settings.putAll(more);
        web = Web.start(folder.resolve("data"), settings);
        await().until(() ->
                web.node.isReady() && web.node.security().image().secret().isPresent());
    }

    /** @param certificate null for none */
    public static HttpClient client(TestCertificate certificate) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(AUTHORITY.context(certificate))
                .build();
    }

    public int port() {
        return web.server.address().getPort();
    }

    /**
     * A request without credentials.
     *
     * @param line the method, the path and any body, separated by spaces; the body is JSON with single quotes
     */
    public HttpRequest.Builder request(String line) {
        String[] parts = line.split(" ", 3);
        return web.request("/")
                .uri(URI.create("https://127.0.0.1:" + port() + parts[1]))
                .header("Content-Type", "application/json")
                .method(
                        parts[0],
                        parts.length < 3
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString(parts[2].replace('\'', '"')));
    }

    public HttpRequest.Builder request(String user, String line) {
        return request(line)
                .header(
                        "Authorization",
                        "Bearer " + tokens.computeIfAbsent(user, name -> ISSUER.token(name, Duration.ofHours(1))));
    }

    /** A request of the super user that prepares or inspects something. It has a cookie, which is far cheaper to check than a token. */
    public HttpRequest.Builder asRoot(String line) {
        return request(line).header("Cookie", rootCookie());
    }

    private synchronized String rootCookie() {
        if (rootCookie == null) {
            HttpResponse<String> login =
                    retry(request("POST /v1/session {'token': '" + ISSUER.token(ROOT, Duration.ofHours(1)) + "'}"));
            assertThat(login.statusCode()).as("%s", login.body()).isEqualTo(204);
            rootCookie = login.headers().firstValue("Set-Cookie").orElseThrow().split(";", -1)[0];
        }
        return rootCookie;
    }

    public HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    public HttpResponse<String> send(String user, String line) throws Exception {
        return send(request(user, line));
    }

    /** Repeats a request while the node says that it should be retried. */
    public HttpResponse<String> retry(HttpRequest.Builder request) {
        return await().until(() -> send(request), response -> response.statusCode() < 503);
    }

    /** Creates a topic with one partition and one record. */
    public void topic(String name) throws Exception {
        json(send(asRoot("POST /v1/topics {'name': '" + name + "', 'partitions': 1, 'replicas': 1}")), 201);
        append(name, "first");
    }

    public void append(String topic, String value) throws Exception {
        json(retry(asRoot("POST /v1/topics/" + topic + "/records [{'value': '" + value + "'}]")), 200);
    }

    public Acl allow(String user, Operation operation, Resource resource) {
        Acl acl = Acl.allow(Principal.user(user), operation, resource);
        add(List.of(acl));
        return acl;
    }

    public void add(List<Acl> acls) {
        assertThat(web.node
                        .controller()
                        .createAcls(acls)
                        .toCompletableFuture()
                        .join()
                        .error())
                .isEqualTo(ErrorCode.NONE);
    }

    public void remove(Acl acl) {
        assertThat(web.node
                        .controller()
                        .deleteAcls(List.of(AclFilter.of(acl)))
                        .toCompletableFuture()
                        .join()
                        .byFilter())
                .containsExactly(List.of(acl));
    }

    /** @param password null deletes the user */
    public void setPassword(String user, String password) {
        ScramMechanism mechanism = ScramMechanism.SHA_256;
        UserChange change = new UserChange(
                user,
                mechanism,
                password == null ? null : ScramCredential.ofPassword(mechanism, 4096, Secret.of(password)));
        assertThat(web.node
                        .controller()
                        .alterUsers(List.of(change))
                        .toCompletableFuture()
                        .join()
                        .get(0)
                        .error())
                .isEqualTo(ErrorCode.NONE);
    }

    public static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    @Override
    public void close() {
        web.close();
    }
}
