/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.testing.Web;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies that are compressed, or text in another encoding than UTF-8, over a real socket. */
class EncodedBodiesIT {
    private static final String JSON = "application/json";
    private static final String LINES = "application/x-ndjson";

    @RegisterExtension
    static final RestNode NODE = new RestNode();

    @BeforeAll
    static void create() throws Exception {
        NODE.create("encoded", 1);
    }

    private static byte[] encoded(String coding, byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (OutputStream encoder = coding.equals("gzip") ? new GZIPOutputStream(out) : new DeflaterOutputStream(out)) {
            encoder.write(bytes);
        }
        return out.toByteArray();
    }

    /** @param coding null for none */
    private static HttpResponse<String> send(String type, String coding, byte[] body, boolean chunked)
            throws Exception {
        var request = NODE.web()
                .request("/v1/topics/encoded/records")
                .header("Content-Type", type)
                .POST(
                        chunked
                                ? BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body))
                                : BodyPublishers.ofByteArray(body));
        return NODE.web().send(coding == null ? request : request.header("Content-Encoding", coding));
    }

    private static String lastValue() throws Exception {
        JsonNode records = NODE.page("encoded", "?limit=10000").path("records");
        return records.path(records.size() - 1).path("value").asText();
    }

    @ParameterizedTest
    @CsvSource({
        "gzip, application/json, false",
        "gzip, application/json, true",
        "gzip, application/x-ndjson, false",
        "gzip, application/x-ndjson, true",
        "deflate, application/json, false",
        "deflate, application/x-ndjson, true"
    })
    void whatWasCompressedOnItsWayIsReadAsItWas(String coding, String type, boolean chunked) throws Exception {
        String value = coding + type + chunked;
        String record = "{\"value\": \"" + value + "\"}";
        String body = type.equals(JSON) ? "[" + record + "]" : (record + "\n").repeat(3);

        Web.json(send(type, coding, encoded(coding, body.getBytes(UTF_8)), chunked), 200);

        assertThat(lastValue()).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "deflate"})
    void aBodyWithoutItsEndIsRefused(String coding) throws Exception {
        byte[] whole = encoded(coding, "[{\"value\": \"cut\"}]".getBytes(UTF_8));

        for (String type : new String[] {JSON, LINES}) {
            HttpResponse<String> answer = send(type, coding, Arrays.copyOf(whole, whole.length - 3), false);

            assertThat(Web.problem(answer, 400, "bad-body").path("detail").asText())
                    .startsWith("The body does not match its Content-Encoding, " + coding);
        }
        assertThat(Web.problem(send(JSON, coding, "[{}]".getBytes(UTF_8), false), 400, "bad-body")
                        .path("detail")
                        .asText())
                .contains(coding);
    }

    @Test
    void whatBecomesTooLargeIsRefusedAndItsMemoryGivenBack() throws Exception {
        byte[] bomb = encoded("gzip", new byte[20 << 20]);

        assertThat(bomb.length).isLessThan(100_000);
        Web.problem(send(JSON, "gzip", bomb, false), 413, "too-large");
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(NODE.web().metric("sluice.http.memory.used")).isZero());
    }

    @Test
    void aSecondLineOfCodingsIsNotIgnored() throws Exception {
        var request = NODE.web()
                .request("/v1/topics/encoded/records")
                .header("Content-Type", JSON)
                .header("Content-Encoding", "gzip")
                .header("Content-Encoding", "br")
                .POST(BodyPublishers.ofByteArray(encoded("gzip", "[{\"value\":\"v\"}]".getBytes(UTF_8))));

        HttpResponse<String> answer = NODE.web().send(request);

        assertThat(Web.problem(answer, 415, "wrong-encoding").path("detail").asText())
                .contains("gzip, br");
    }

    @Test
    void anUnknownCodingIsRefusedAndTheKnownOnesAreNamed() throws Exception {
        HttpResponse<String> answer = send(JSON, "br", new byte[] {1, 2, 3}, false);

        assertThat(Web.problem(answer, 415, "wrong-encoding").path("detail").asText())
                .isEqualTo("The Content-Encoding must be gzip, deflate or none, not \"br\".");
        assertThat(answer.headers().firstValue("Accept-Encoding")).contains("gzip, deflate");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Application/JSON",
                "application/Json; charset=utf8",
                "application/json; charset=\"UTF-8\"",
                "application/json; profile=x"
            })
    void aTypeIsTheSameInCapitalsAndWithParameters(String type) throws Exception {
        Web.json(send(type, null, ("[{\"value\": \"" + type.length() + "ë\"}]").getBytes(UTF_8), false), 200);

        assertThat(lastValue()).isEqualTo(type.length() + "ë");
    }

    @ParameterizedTest
    @ValueSource(strings = {JSON, LINES})
    void textIsReadInTheEncodingThatItIsIn(String type) throws Exception {
        String record = "{\"value\": \"Zoë\"}";
        String body = type.equals(JSON) ? "[" + record + "]" : record;

        for (byte[] bytes : new byte[][] {("\ufeff" + body).getBytes(UTF_8), ("\ufeff" + body).getBytes(UTF_16LE)}) {
            Web.json(send(type, null, bytes, false), 200);
            assertThat(lastValue()).isEqualTo("Zoë");
        }
        Web.json(send(type + "; charset=ISO-8859-1", null, body.getBytes(ISO_8859_1), false), 200);
        assertThat(lastValue()).isEqualTo("Zoë");
        assertThat(Web.problem(send(type, null, body.getBytes(ISO_8859_1), false), 400, "bad-body")
                        .path("detail")
                        .asText())
                .contains("is not valid UTF-8 (line 1, column ", "names no other charset");
    }

    @ParameterizedTest
    @ValueSource(strings = {JSON, LINES})
    void gzipWithoutItsHeaderIsNamed(String type) throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(file)) {
            out.write("{\"value\": \"v\"}".getBytes(UTF_8));
        }

        JsonNode problem = Web.problem(send(type, null, file.toByteArray(), false), 400, "bad-body");

        assertThat(problem.path("detail").asText()).contains("Content-Encoding: gzip");
    }

    @Test
    void recordsBehindTheEndOfADeflatedBodyAreNotDroppedSilently() throws Exception {
        byte[] one = encoded("deflate", "[{\"value\": \"twice\"}]".getBytes(UTF_8));
        ByteArrayOutputStream two = new ByteArrayOutputStream();
        two.writeBytes(one);
        two.writeBytes(one);

        JsonNode problem = Web.problem(send(JSON, "deflate", two.toByteArray(), false), 400, "bad-body");

        assertThat(problem.path("detail").asText()).contains("unexpected data after its end");
    }
}
