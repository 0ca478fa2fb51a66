/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.clients.Command;
import io.sluice.system.clients.Daemon;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;

/** A private node of OpenSearch on a free loopback port. {@code install-servers.sh opensearch} gets it. */
public final class OpenSearch implements AutoCloseable {
    /** It keeps every digit of a number. */
    static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNumberLength(Integer.MAX_VALUE)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final String port = Integer.toString(ReservedPorts.next());
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Daemon server;

    /** Starts a node in an empty folder. */
    public OpenSearch(Path folder) throws IOException {
        server =
                new Daemon("opensearch-" + port, Command.java("opensearch", "OpenSearchNode", folder.toString(), port));
        server.awaiting("OpenSearch").until(() -> server.output().contains("ready\n"));
    }

    public String port() {
        return port;
    }

    /** Sends a request and returns the body of the response, whatever its status. */
    public JsonNode call(String method, String path, String body) throws IOException, InterruptedException {
        return JSON.readTree(text(method, path, body));
    }

    String text(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .timeout(Patience.WITHIN)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    @Override
    public void close() {
        server.close();
    }
}
