/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.socket.frame.FrameFormat;
import io.sluice.http.testing.NodeScript;
import io.sluice.http.testing.OpenCaller;
import io.sluice.http.testing.TestSocket;
import io.sluice.security.access.Access;
import io.sluice.security.quota.QuotaType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The frame {@code query}, and {@code query} of sluice.js, in front of a fake source of rows. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SocketQueriesIT {
    private final SocketServer server = new SocketServer(new FakeLog(1, 1, 1), SocketOptions.DEFAULTS);
    private final List<ObjectNode> requests = new CopyOnWriteArrayList<>();

    @BeforeEach
    void offerTenRows() {
        requests.clear();
        server.client = new OpenCaller();
        server.queries = (caller, request, position) -> {
            requests.add(request);
            return rows(position.orElse(0), 10, true);
        };
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private static Source<QueryEvent, ?> rows(long from, long to, boolean live) {
        ObjectNode header = Json.MAPPER.createObjectNode();
        header.putArray("columns")
                .addObject()
                .put("name", "n")
                .put("type", "BIGINT")
                .put("key", false);
        header.putObject("live").put("run", "r").put("topic", "hidden");
        List<ByteString> rows = LongStream.range(from, to)
                .mapToObj(n -> ByteString.fromString("{\"values\":[" + n + "]}"))
                .toList();
        return Source.from(List.<QueryEvent>of(
                new QueryEvent.Columns(header, live ? OptionalLong.of(from) : OptionalLong.empty()),
                new QueryEvent.Rows(rows, live ? OptionalLong.of(to) : OptionalLong.empty(), 0)));
    }

    @ParameterizedTest
    @EnumSource
    void rowsNeedCreditButTheColumnsAndTheEndDoNot(FrameFormat format) throws Exception {
        try (var socket = new TestSocket(server.uri(), format)) {
            socket.say("{'type':'query','id':'q','sql':'S','run':'r','position':7}");
            JsonNode columns = socket.expect("columns");

            socket.say("{'type':'credit','id':'q','records':2}");
            JsonNode first = socket.expect("rows");
            socket.say("{'type':'credit','id':'q','records':1}");

            assertThat(columns.toString())
                    .contains("\"run\":\"r\",\"position\":7")
                    .doesNotContain("hidden");
            assertThat(first.get("rows")).hasToString("[{\"values\":[7]},{\"values\":[8]}]");
            assertThat(first.get("position").asLong()).isEqualTo(9);
            assertThat(socket.expect("rows").get("position").asLong()).isEqualTo(10);
            socket.expect("end");
        }
    }

    @Test
    void creditForBytesIsExceededByAtMostOneRow() throws Exception {
        try (var socket = new TestSocket(server.uri(), FrameFormat.JSON)) {
            socket.say("{'type':'query','id':'q','sql':'S','credit':{'records':10,'bytes':15}}");

            socket.expect("columns");
            assertThat(socket.expect("rows").get("rows")).hasSize(2);
        }
    }

    @Test
    void rowsCountAgainstTheQuota() throws Exception {
        server.client = new OpenCaller().withPause(60_000);
        try (var socket = new TestSocket(server.uri(), FrameFormat.JSON)) {
            socket.say("{'type':'query','id':'q','sql':'S','credit':{'records':10}}");

            socket.expect("columns");
            await().during(Duration.ofMillis(200)).until(socket.frames::isEmpty);
        }
    }

    @Test
    void parametersKeepTheirDigitsAndMistakesAreNamed() throws Exception {
        try (var socket = new TestSocket(server.uri(), FrameFormat.JSON)) {
            socket.say("{'type':'query','id':'q','sql':'S','parameters':{'a':[0.10000000000000000010]}}");
            socket.expect("columns");

            for (String fields : List.of(
                    "'run':'r'",
                    "'delivered':1",
                    "'settings':{'a':1}",
                    "'parameters':[]",
                    "'parameters':{'a':1e9999999999}")) {
                socket.say("{'type':'query','id':'other','sql':'S'," + fields + "}");
                socket.expectError("MALFORMED_FRAME");
            }
            socket.say("{'type':'query','id':'q','sql':'S'}");
            socket.expectError("DUPLICATE_SUBSCRIPTION");
            socket.say("{'type':'query','id':'other'}");
            socket.expectError("MALFORMED_FRAME");
            socket.say("{'type':'pause','id':'q'}");
            socket.expectError("UNSUPPORTED");

            assertThat(requests).singleElement().asString().contains("[0.10000000000000000010]");
        }
    }

    @Test
    void aFailureReachesAClientWithoutCredit() throws Exception {
        var failure = new CompletableFuture<QueryEvent>();
        server.queries = (caller, request, position) -> rows(0, 10, true).concat(Source.completionStage(failure));
        try (var socket = new TestSocket(server.uri(), FrameFormat.JSON)) {
            socket.say("{'type':'query','id':'q','sql':'S'}");
            socket.expect("columns");

            failure.completeExceptionally(
                    Problem.of(ProblemKind.FORBIDDEN, "No.").asException());

            assertThat(socket.expectError("FORBIDDEN").get("fatal").asBoolean()).isTrue();
        }
    }

    /** Its tickets are the texts of the queries that they grant. */
    private record Holder(String sql, Access access, String action, boolean isExpired, boolean isRevoked)
            implements Caller {
        Holder(String sql) {
            this(sql, new OpenCaller().access(), "test", false, false);
        }

        @Override
        public Optional<Grant> grant() {
            var query = new Grant.Query(Json.MAPPER.createObjectNode().put("sql", sql));
            return Optional.of(new Grant("ann", List.of(), List.of(), Optional.of(query)));
        }

        @Override
        public Caller renew(String ticket) {
            return new Holder(ticket);
        }

        @Override
        public int charge(QuotaType type, long amount) {
            return 0;
        }
    }

    @Test
    void theQueryOfAGrantRunsUntilARenewalChangesIt() throws Exception {
        server.client = new Holder("S");
        try (var socket = new TestSocket(server.uri(), FrameFormat.JSON)) {
            socket.say("{'type':'query','id':'q'}");
            socket.expect("columns");

            socket.say("{'type':'authenticate','ticket':'S'}");
            socket.say("{'type':'authenticate','ticket':'T'}");

            socket.expect("authenticated");
            socket.expect("authenticated");
            socket.expectError("GRANT_CHANGED");
            assertThat(requests).singleElement().hasToString("{\"sql\":\"S\",\"subject\":\"ann\"}");
        }
    }

    @Test
    void aClosedSocketEndsItsQueries() throws Exception {
        var over = new CompletableFuture<Boolean>();
        server.queries = (caller, request, position) -> rows(0, 10, true)
                .concat(Source.<QueryEvent>never())
                .watchTermination((any, done) -> done.handle((nothing, failure) -> over.complete(true)));
        try (var socket = new TestSocket(server.uri(), FrameFormat.JSON)) {
            socket.say("{'type':'query','id':'q','sql':'S'}");
            socket.expect("columns");
        }

        await().until(over::isDone);
    }

    @Test
    void sluiceJsResumesOrSaysWhyItCannot(@TempDir Path folder) throws Exception {
        // Given
        server.queries = (caller, request, position) -> {
            requests.add(request);
            String sql = request.get("sql").asText();
            if (sql.equals("wrong")) {
                return Source.failed(
                        new Problem(ProblemKind.BAD_BODY, "No.", Map.of("line", 1, "column", 8)).asException());
            }
            return sql.equals("gone") && position.isPresent()
                    ? Source.failed(Problem.of(ProblemKind.RUN_GONE, "No.").asException())
                    : rows(position.orElse(0), 10, !sql.equals("lookup"));
        };

        // When
        List<String> lines =
                NodeScript.start(folder, """
                import { query } from './sluice.mjs';
                let socket;
                class Watched extends WebSocket { constructor(...all) { super(...all); socket = this; } }
                for (const sql of ['live', 'gone', 'lookup', 'wrong']) {
                  const seen = [];
                  const options = { WebSocket: Watched, window: { records: 3 }, onColumns: ([{ type }]) => seen.push(type) };
                  try {
                    for await (const { row } of query('%s', sql, { big: 2n ** 60n }, options)) {
                      seen.push(row.n);
                      if (row.n === 0) socket.onerror({});
                    }
                  } catch ({ code, column }) {
                    seen.push(code, column);
                  }
                  console.log(seen.join(' ').trim());
                }
                """.formatted(server.uri())).output();

        // Then
        assertThat(lines)
                .containsExactly(
                        "BIGINT 0 1 2 3 4 5 6 7 8 9",
                        "BIGINT 0 1 2 RUN_GONE",
                        "BIGINT 0 1 2 CONNECTION_LOST",
                        "BAD_BODY 8");
        assertThat(requests.get(1).get("delivered").asLong()).isEqualTo(3);
        assertThat(requests.get(1).at("/parameters/big").textValue()).isEqualTo("1152921504606846976");
    }
}
