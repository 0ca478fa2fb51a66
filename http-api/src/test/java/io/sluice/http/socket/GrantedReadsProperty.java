/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.route.Json;
import io.sluice.http.testing.QueueNode;
import io.sluice.http.testing.TestSocket;
import io.sluice.http.testing.Web;
import io.sluice.testing.Patience;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Random records of several customers, and random reads of them with a grant. Plain predicates say what must arrive. */
final class GrantedReadsProperty {
    private static final String TOPIC = "mixed";
    private static final int RECORDS = 120;
    private static final List<String> CUSTOMERS = List.of("ann", "anna", "*", "\" || key != \"");
    private static final List<String> ENCODINGS = List.of("utf8", "json", "base64");

    private enum Form {
        JSON,
        CUT_OFF,
        NAME_TWICE,
        TOMBSTONE
    }

    /** The owner of a key's records can change, unlike the customer with whom the key starts. */
    private record Stored(int offset, String key, String owner, Form form) {
        String mark() {
            return "<mark " + offset + ">";
        }

        String value() {
            String start = "{\"owner\":" + json(owner) + ",\"mark\":\"" + mark() + "\"";
            return switch (form) {
                case JSON -> start + "}";
                case CUT_OFF -> start;
                case NAME_TWICE -> start + ",\"owner\":\"other\"}";
                case TOMBSTONE -> null;
            };
        }
    }

    private record Condition(String filter, Object parameter, Predicate<Stored> holds) {}

    /** @param from an offset, or -1 for a snapshot */
    private record Read(String grant, String filter, int from, String key, String value) {}

    private final QueueNode node;
    private final Random random;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Stored> log = new ArrayList<>();
    private final StringBuilder received = new StringBuilder();

    GrantedReadsProperty(QueueNode node, long seed) throws Exception {
        this.node = node;
        this.random = new Random(seed);
        var body = Json.MAPPER.createArrayNode();
        for (int offset = 0; offset < RECORDS; offset++) {
            Form form = random.nextBoolean() ? Form.JSON : any(List.of(Form.values()));
            var stored = new Stored(offset, any(CUSTOMERS) + "/key" + random.nextInt(10), any(CUSTOMERS), form);
            log.add(stored);
            body.addObject()
                    .put("key", stored.key())
                    .put("value", stored.value())
                    .putObject("headers")
                    .put("owner", stored.owner())
                    .put("mark", stored.mark());
        }
        node.queue(TOPIC, 0);
        node.post("/v1/topics/" + TOPIC + "/records", body.toString());
    }

    void checkOneGrant(String subject) throws Exception {
        Condition granted = granted(any(CUSTOMERS));
        Condition own = own(any(log));
        String grant = node.grant(
                "root",
                subject,
                "'read':[{'topic':'%s','filter':%s,'parameters':{'p':%s}}]"
                        .formatted(TOPIC, json(granted.filter()), json(granted.parameter())));
        int from = any(List.of(-1, 0, random.nextInt(RECORDS + 1)));
        var read = new Read(grant, own.filter(), from, any(ENCODINGS), any(ENCODINGS));
        List<Integer> expected = offsets(from, granted.holds().and(own.holds()));
        received.setLength(0);

        assertThat(overSocket(read)).as("socket: %s, %s", granted, read).isEqualTo(expected);
        assertThat(overStream(read)).as("stream: %s, %s", granted, read).isEqualTo(expected);
        assertThat(overPages(read))
                .as("pages: %s, %s", granted, read)
                .isEqualTo(offsets(Math.max(0, from), granted.holds()));
        provokeErrors(grant);

        List<String> ownKeys =
                log.stream().filter(granted.holds()).map(Stored::key).toList();
        for (Stored foreign : log.stream().filter(granted.holds().negate()).toList()) {
            assertHidden(foreign.mark());
            if (foreign.value() != null) {
                assertHidden(foreign.value());
            }
            if (!ownKeys.contains(foreign.key())) {
                assertHidden(foreign.key());
            }
        }
    }

    private void assertHidden(String text) {
        assertThat(received.toString())
                .doesNotContain(text, json(text), Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    }

    private Condition granted(String customer) {
        String key = any(log).key();
        Predicate<Stored> owns = stored -> stored.owner().equals(customer);
        Predicate<Stored> readable = stored -> stored.form() == Form.JSON;
        return any(List.of(
                new Condition("key == :p", key, stored -> stored.key().equals(key)),
                new Condition(
                        "key startsWith :p",
                        customer + "/",
                        stored -> stored.key().startsWith(customer + "/")),
                new Condition("headers.owner == :p", customer, owns),
                new Condition("$.owner == :p", customer, readable.and(owns)),
                new Condition("$.owner != :p", customer, readable.and(owns.negate())),
                new Condition("!($.owner in :p)", List.of(customer, "nobody"), readable.and(owns.negate()))));
    }

    private Condition own(Stored wanted) {
        Predicate<Stored> sameOwner = stored -> stored.owner().equals(wanted.owner());
        return any(List.of(
                new Condition("key || !key", null, stored -> true),
                new Condition("!$.missing || partition == 0", null, stored -> true),
                new Condition(
                        "key == " + json(wanted.key()),
                        null,
                        stored -> stored.key().equals(wanted.key())),
                new Condition("headers.owner == " + json(wanted.owner()), null, sameOwner),
                new Condition("headers.owner != " + json(wanted.owner()), null, sameOwner.negate())));
    }

    private List<Integer> offsets(int from, Predicate<Stored> wanted) {
        Map<String, Stored> latest = new HashMap<>();
        log.forEach(stored -> latest.put(stored.key(), stored));
        Stream<Stored> read = from < 0
                ? latest.values().stream().filter(stored -> stored.value() != null)
                : log.stream().skip(from);
        return read.filter(wanted).map(Stored::offset).sorted().toList();
    }

    private List<Integer> overSocket(Read read) throws Exception {
        String from = read.from() < 0 ? "'snapshot'" : "{'offsets':{'" + TOPIC + "':{'0':" + read.from() + "}}}";
        List<Integer> offsets = new ArrayList<>();
        try (TestSocket socket = node.socketWith(read.grant(), WebSocketRoute.SUBSCRIBE)) {
            socket.say(
                    "{'type':'subscribe','id':'a','topics':['" + TOPIC + "'],'caught_up':true,'credit':{'records':999},"
                            + "'from':%s,'filter':%s,'key':'%s','value':'%s'}"
                                    .formatted(from, json(read.filter()), read.key(), read.value()));
            JsonNode frame;
            do {
                frame = socket.frames.poll(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
                received.append(frame);
                assertThat(frame.has("code")).as("%s", frame).isFalse();
                frame.findValues("o").forEach(offset -> offsets.add(offset.asInt()));
            } while (!frame.get("type").asText().equals("caught_up"));
        }
        return offsets;
    }

    private List<Integer> overStream(Read read) throws Exception {
        String from = read.from() < 0 ? "from=snapshot" : "positions=" + TOPIC + ":0%3D" + read.from();
        var request = node.withGrant(
                        read.grant(),
                        "/v1/topics/%s/stream?caught_up=true&%s&key=%s&value=%s&filter=%s"
                                .formatted(
                                        TOPIC, from, read.key(), read.value(), URLEncoder.encode(read.filter(), UTF_8)))
                .header("Accept", any(List.of("text/event-stream", "application/x-ndjson")));
        List<Integer> offsets = new ArrayList<>();
        try (Stream<String> body = client.send(request.build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
            Iterator<String> lines = body.iterator();
            for (String line = lines.next(); !line.contains("caught_up"); line = lines.next()) {
                received.append(line);
                assertThat(line).doesNotContain("urn:sluice:problem");
                if (line.contains("\"offset\"")) {
                    offsets.add(Json.MAPPER
                            .readTree(line.substring(line.indexOf('{')))
                            .get("offset")
                            .asInt());
                }
            }
        }
        return offsets;
    }

    private List<Integer> overPages(Read read) throws Exception {
        List<Integer> offsets = new ArrayList<>();
        int next = Math.max(0, read.from());
        while (next < RECORDS) {
            JsonNode page = Web.json(
                    get(
                            read.grant(),
                            "partitions/0/records?offset=%d&limit=%d&max_bytes=%d&key=%s&value=%s"
                                    .formatted(
                                            next,
                                            random.nextInt(1, 50),
                                            random.nextInt(1, 9_000),
                                            read.key(),
                                            read.value())),
                    200);
            page.findValues("offset").forEach(offset -> offsets.add(offset.asInt()));
            next = page.get("next").asInt();
        }
        return offsets;
    }

    private void provokeErrors(String grant) throws Exception {
        get(
                grant,
                any(List.of(
                        "partitions/0/records?offset=999",
                        "partitions/0/records?offset=timestamp:0&isolation=read_uncommitted",
                        "partitions/0/records?value=schema",
                        "partitions/0/records?key=schema",
                        "partitions/0/records?offset=1&id=other",
                        "stream?filter=key)%7C%7C(key")));
    }

    private HttpResponse<String> get(String grant, String path) throws Exception {
        HttpResponse<String> response = node.web.send(node.withGrant(grant, "/v1/topics/" + TOPIC + "/" + path));
        received.append(response.body());
        return response;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String json(Object value) {
        return new String(Json.bytes(value), UTF_8);
    }
}
