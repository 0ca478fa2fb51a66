/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The console as a browser gets it; what it does there, testing/system try in a real one. */
class ConsoleIT {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static SluiceBroker broker;

    @BeforeAll
    static void start() {
        broker = SluiceBroker.start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(broker.http().orElseThrow().resolve(path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return send(request(path));
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse(null);
    }

    @Test
    void thePageIsAtTheRoot() throws Exception {
        HttpResponse<String> page = get("/");

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(header(page, "Content-Type")).isEqualTo("text/html; charset=UTF-8");
        assertThat(page.body()).startsWith("<!doctype html>");
    }

    @Test
    void everyFileHasItsTypeAndComesUnderThePolicy() throws Exception {
        Map<String, String> types = Map.of(
                "js", "text/javascript; charset=UTF-8", "css", "text/css; charset=UTF-8", "svg", "image/svg+xml");
        for (String name : ConsoleRoutes.FILES) {
            HttpResponse<String> file = get("/console/" + name);

            assertThat(file.statusCode()).as(name).isEqualTo(200);
            assertThat(header(file, "Content-Type"))
                    .as(name)
                    .isEqualTo(types.get(name.substring(name.lastIndexOf('.') + 1)));
            assertThat(header(file, "Content-Security-Policy"))
                    .contains("default-src 'none'", "script-src 'self'", "connect-src 'self'", "frame-ancestors 'none'")
                    .doesNotContain("unsafe", "*");
            assertThat(header(file, "X-Content-Type-Options")).isEqualTo("nosniff");
        }
    }

    @Test
    void whoHasAFileIsToldThatItIsStillTheSame() throws Exception {
        // Given
        HttpResponse<String> first = get("/console/main.js");
        String tag = header(first, "ETag");
        assertThat(tag).matches("\"[0-9a-f]{24}\"");
        assertThat(header(first, "Cache-Control")).isEqualTo("no-cache");

        for (String known : new String[] {tag, "W/" + tag, "\"other\", " + tag, "*"}) {
            // When
            HttpResponse<String> again = send(request("/console/main.js").header("If-None-Match", known));

            // Then
            assertThat(again.statusCode()).as(known).isEqualTo(304);
            assertThat(again.body()).isEmpty();
            assertThat(header(again, "ETag")).isEqualTo(tag);
        }
        assertThat(send(request("/console/main.js").header("If-None-Match", "\"other\""))
                        .statusCode())
                .isEqualTo(200);
        var twoLines =
                request("/console/main.js").header("If-None-Match", "\"other\"").header("If-None-Match", tag);
        assertThat(send(twoLines).statusCode()).isEqualTo(304);
        assertThat(header(get("/console/dom.js"), "ETag")).isNotEqualTo(tag);
    }

    @Test
    void whatIsNoFileOfTheConsoleIsNotServed() throws Exception {
        for (String path : new String[] {"/console/nope.js", "/console/..%2Fsluice.js", "/console/index.html"}) {
            HttpResponse<String> refusal = get(path);

            assertThat(refusal.statusCode()).as(path).isEqualTo(404);
            assertThat(header(refusal, "Content-Type")).isEqualTo("application/problem+json");
            assertThat(refusal.body()).contains("urn:sluice:problem:nothing-here");
        }
        assertThat(get("/console/main.js?x=1").statusCode()).isEqualTo(400);
        var post = request("/").header("Content-Type", "application/json").POST(BodyPublishers.ofString("{}"));
        assertThat(send(post).statusCode()).isEqualTo(405);
    }
}
