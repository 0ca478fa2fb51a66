/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static io.sluice.system.clients.SecuredBroker.ADMIN;
import static io.sluice.system.clients.SecuredBroker.ALICE;
import static io.sluice.system.clients.SecuredBroker.MARK;
import static io.sluice.system.clients.SecuredBroker.password;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.clients.SecuredBroker.Port;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every API and route, makes logins fail, and then searches the responses, the debug log and the data for secrets. */
@Tag("slow")
class MarkedSecretsIT {
    private final List<String> secrets = new ArrayList<>(List.of(
            MARK,
            HexFormat.of().formatHex(MARK.getBytes(UTF_8)),
            HexFormat.ofDelimiter(" ").formatHex(MARK.getBytes(UTF_8))));
    private final List<String> seen = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private SecuredBroker broker;

    @Test
    void noSecretLeavesTheBroker(@TempDir Path folder) throws Exception {
        try (SecuredBroker started = new SecuredBroker(folder, "debug")) {
            broker = started;
            secrets.add(broker.server.keyPem().lines().toList().get(1));
            try (Admin admin = Admin.create(broker.admin())) {
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                "bob", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), password("bob"))))
                        .all()
                        .get();
            }
            failLogins();
            sendMisplacedPasswords();
            callEveryApi();
            callEveryRoute();
            assertThat(broker.process.stop()).isZero();
            seen.add(broker.process.output());
        }
        try (Stream<Path> files = Files.walk(folder.resolve("written"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                seen.add(Files.readString(file, ISO_8859_1));
            }
        }

        assertThat(List.of(
                        "result=login-failed",
                        "set SCRAM-SHA-256 of user bob",
                        "sluice_authentication_failed",
                        "listener.name.cluster.ssl.keystore.password",
                        "can't be changed while"))
                .as("signs that the search covers the audit log, metrics, settings and errors")
                .allMatch(sign -> seen.stream().anyMatch(text -> text.contains(sign)));
        assertThat(seen.stream()
                        .flatMap(String::lines)
                        .filter(line -> secrets.stream().anyMatch(line::contains)))
                .isEmpty();
    }

    private void failLogins() {
        for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")) {
            assertThat(failLogin(mechanism, "nobody", MARK)).isEqualTo(failLogin(mechanism, ALICE, MARK));
        }
        failLogin("OAUTHBEARER", ALICE, MARK);
        failLogin("OAUTHBEARER", ALICE, secret(broker.issuer.token(ALICE, Duration.ofHours(-1))));
    }

    private String failLogin(String mechanism, String user, String password) {
        try (Admin admin = Admin.create(broker.client(Port.SASL_PLAINTEXT, mechanism, user, password))) {
            Throwable failure = catchThrowable(() -> admin.listTopics().names().get());
            assertThat(failure).hasCauseInstanceOf(SaslAuthenticationException.class);
            seen.add(failure.getMessage());
            return failure.getMessage();
        }
    }

    /** What misconfigured clients send: no handshake, no TLS, another mechanism's message, a truncated request. */
    private void sendMisplacedPasswords() throws IOException {
        byte[] login = login(ADMIN);
        for (Port port : List.of(Port.SASL_PLAINTEXT, Port.SASL_SSL)) {
            converse(port, login);
            converse(port, ("\0a\0" + MARK).getBytes(UTF_8));
        }
        converse(Port.SASL_PLAINTEXT, handshake("SCRAM-SHA-256"), login);
        converse(Port.SASL_PLAINTEXT, handshake("OAUTHBEARER"), login);
        converse(Port.SASL_PLAINTEXT, handshake("PLAIN"), Arrays.copyOf(login, login.length - 3));
        converse(Port.SASL_PLAINTEXT, handshake("PLAIN"), login, Arrays.copyOf(login, login.length - 3));
    }

    private void callEveryApi() throws IOException {
        byte brokerResource = 4;
        var describe = new DescribeConfigsRequestData().setIncludeSynonyms(true).setIncludeDocumentation(true);
        describe.resources()
                .add(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(brokerResource)
                        .setResourceName("1")
                        .setConfigurationKeys(null));
        var change = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(brokerResource)
                .setResourceName("1");
        change.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName("ssl.key.password")
                        .setValue(MARK));
        var alter = new IncrementalAlterConfigsRequestData();
        alter.resources().add(change);
        List<ApiMessage> requests = new ArrayList<>(List.of(describe, alter));
        for (ApiKeys api : ApiKeys.clientApis()) {
            ApiMessage request = api.messageType.newRequest();
            requests.add(request instanceof ProduceRequestData produce ? produce.setAcks((short) 1) : request);
        }
        for (ApiMessage request : requests) {
            for (String user : List.of(ADMIN, ALICE)) {
                converse(Port.SASL_PLAINTEXT, handshake("PLAIN"), login(user), encode(request));
            }
        }
    }

    private void callEveryRoute() throws Exception {
        String admin = basic(ADMIN, password(ADMIN));
        List<String> logins = List.of(
                admin,
                basic(ALICE, password(ALICE)),
                "Bearer " + secret(broker.issuer.token(ALICE, Duration.ofHours(1))));
        var paths = new ObjectMapper()
                .readTree(call("GET", "/v1/openapi.json", admin, ""))
                .get("paths");
        for (var path : paths.properties()) {
            for (String method : List.of("GET", "POST", "PUT", "PATCH", "DELETE")) {
                if (path.getValue().has(method.toLowerCase(Locale.ROOT))) {
                    for (String login : logins) {
                        call(
                                method,
                                path.getKey().replaceAll("\\{\\w+}", "0"),
                                login,
                                method.startsWith("P") ? "{}" : "");
                    }
                }
            }
        }
        for (String login :
                List.of(basic(ALICE, MARK), "Basic " + MARK, "Basic " + MARK + " \"", "Bearer " + MARK, MARK)) {
            call("GET", "/v1/topics", login, "");
        }
        for (String path : List.of("/v1/subscribe", "/v1/topics", "/missing")) {
            call("GET", path + "?ticket=" + MARK, admin, "");
        }
        for (String password : List.of("\"" + password(ADMIN) + "\"", "\"" + MARK + "\"", MARK, "[\"" + MARK + "\"]")) {
            call("POST", "/v1/session", admin, "{\"user\":\"admin\",\"password\":" + password + "}");
        }
        call("POST", "/v1/topics", admin, "{\"name\":\"t\"}");
        assertThat(call("GET", "/v1/topics/t?configs=all", admin, "")).contains("retention.ms");
    }

    private String call(String method, String path, String authorization, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(broker.process.http() + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Authorization", authorization)
                .header("Content-Type", "application/json")
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).get(90, TimeUnit.SECONDS);
        seen.add(method + " " + request.uri().getPath() + ": "
                + response.headers().map() + response.body());
        return response.body();
    }

    /** Sends one frame after the other and keeps the responses, until the broker closes the connection. */
    private void converse(Port port, byte[]... frames) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), broker.port(port))) {
            socket.setSoTimeout(90_000);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (byte[] frame : frames) {
                socket.getOutputStream()
                        .write(ByteBuffer.allocate(Integer.BYTES + frame.length)
                                .putInt(frame.length)
                                .put(frame)
                                .array());
                seen.add(new String(in.readNBytes(in.readInt()), ISO_8859_1));
            }
        } catch (EOFException | SocketException closed) {
            assertThat(broker.process.isAlive()).isTrue();
        }
    }

    private String basic(String user, String password) {
        return "Basic " + secret(Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    private String secret(String text) {
        secrets.add(text);
        return text;
    }

    private static byte[] handshake(String mechanism) {
        return encode(new SaslHandshakeRequestData().setMechanism(mechanism));
    }

    private static byte[] login(String user) {
        return encode(
                new SaslAuthenticateRequestData().setAuthBytes(("\0" + user + "\0" + password(user)).getBytes(UTF_8)));
    }

    private static byte[] encode(ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        short version = api.latestVersion(false);
        ByteBuffer header = MessageUtil.toByteBufferAccessor(
                        new RequestHeaderData().setRequestApiKey(api.id).setRequestApiVersion(version),
                        api.requestHeaderVersion(version))
                .buffer();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(request, version).buffer();
        return ByteBuffer.allocate(header.remaining() + body.remaining())
                .put(header)
                .put(body)
                .array();
    }
}
