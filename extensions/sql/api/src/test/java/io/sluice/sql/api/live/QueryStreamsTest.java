/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.route.ProblemException;
import io.sluice.log.batch.Record;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import io.sluice.testing.Stubs;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Queries in front of a fake process and a fake topic. */
class QueryStreamsTest {
    private static final ActorSystem SYSTEM =
            ActorSystem.create("queries", ConfigFactory.parseString("akka.actor.provider = local"));
    private static final Principal ANN = Principal.user("ann");
    private static final String LOOKUP = "{'columns':[],'topics':['orders']}\n";
    private static final String LIVE = "{'columns':[],'topics':['orders'],'live':{'run':'r','topic':'t',%s}}\n";
    private static final String EARLIEST = LIVE.formatted("'start':'earliest'");

    private volatile AclIndex acls = AclIndex.of(List.of(Acl.allow(ANN, Operation.READ, Resource.topic("orders"))));
    private final Access caller = new Access(
            new Session(ANN, InetAddress.getLoopbackAddress(), "http"),
            new Authorizer(true, Set.of(), false, () -> acls),
            new AuditLog(new SimpleMeterRegistry(), InstantSource.system()));

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<StartPosition> starts = new CopyOnWriteArrayList<>();
    private final List<String> renewals = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> timers = new ConcurrentLinkedQueue<>();
    private CompletableFuture<JsonNode> renewed = CompletableFuture.completedFuture(json("{'ended':{}}"));
    private Source<SubscriptionEvent, ?> topic = Source.never();
    private final RunRenewal runs = new RunRenewal(
            request -> {
                renewals.add(request.toString());
                return renewed;
            },
            timers::add);

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    private static ByteString bytes(String singleQuoted) {
        return ByteString.fromString(singleQuoted.replace('\'', '"'));
    }

    private static ObjectNode json(String singleQuoted) {
        return (ObjectNode) QueryStreams.parse(bytes(singleQuoted));
    }

    private static SubscriptionEvent records(long first, String... rows) {
        List<Record> records = new ArrayList<>();
        for (String row : rows) {
            var value = ByteBuffer.wrap(row.replace('\'', '"').getBytes(UTF_8));
            records.add(new Record(first + records.size(), 0, null, value, List.of()));
        }
        return new SubscriptionEvent.Records("t", 0, records, first + rows.length);
    }

    /** Completes with "end", or with the kind and detail of the problem. The topic ends at offset 5 at first. */
    private CompletableFuture<String> open(String answer, String request, OptionalLong position) {
        Subscriptions subscriptions = wanted -> {
            starts.add(wanted.from());
            Positions first =
                    wanted.from() instanceof StartPosition.Offsets at ? at.positions() : Positions.of("t", 0, 5);
            return topic.mapMaterializedValue(any ->
                    Stubs.stub(SubscriptionControl.class, Map.of("started", CompletableFuture.completedFuture(first))));
        };
        var streams = new QueryStreams(
                (who, what) -> Source.single(bytes(answer)),
                new RunTopics(() -> subscriptions, name -> true, Duration.ofMillis(10)),
                runs,
                (who, reason) -> events.add("audit: " + reason));
        return streams.open(caller, json(request), position)
                .runForeach(event -> events.add(describe(event)), SYSTEM)
                .handle((done, failure) -> failure instanceof ProblemException e
                        ? e.problem().kind() + " " + e.getMessage()
                        : failure == null ? "end" : failure.toString())
                .toCompletableFuture()
                .orTimeout(90, TimeUnit.SECONDS);
    }

    private CompletableFuture<String> open(String answer) {
        return open(answer, "{}", OptionalLong.empty());
    }

    private static String describe(QueryEvent event) {
        return event instanceof QueryEvent.Rows rows
                ? rows.rows().size() + " rows to " + rows.position().orElse(-1) + ", " + rows.delivered() + " counted"
                : "columns at " + ((QueryEvent.Columns) event).position().orElse(-1);
    }

    private CompletableFuture<String> reader() {
        int before = events.size();
        CompletableFuture<String> end = open(EARLIEST);
        await().until(() -> events.size() > before);
        return end;
    }

    @Test
    void aLookupEndsOnlyIfTheProcessSaysSo() {
        String row = "{'values':[1]}\n";

        assertThat(open(LOOKUP + row + "{'end':true}\n").join()).isEqualTo("end");
        assertThat(events).containsExactly("columns at -1", "1 rows to -1, 0 counted");
        for (String cutOff : List.of("", LOOKUP, LOOKUP + row, LOOKUP + "{'val")) {
            assertThat(open(cutOff).join()).as(cutOff).startsWith("ENGINE_DOWN");
        }
        assertThat(open(LOOKUP + row + "{'error':{'kind':'limit','detail':'Slow.'}}\n")
                        .join())
                .isEqualTo("SQL_LIMIT Slow.");
    }

    @Test
    void aRefusedResumeIsNoMistakeInTheText() {
        String refusal = "{'error':{'kind':'invalid','detail':'No.'}}\n";

        assertThat(open(refusal).join()).isEqualTo("BAD_SQL No.");
        assertThat(open(refusal, "{'run':'r'}", OptionalLong.of(1)).join()).isEqualTo("RUN_GONE No.");
        assertThat(open(EARLIEST, "{'run':'other'}", OptionalLong.of(1)).join()).startsWith("RUN_GONE");
    }

    @Test
    void aRefusalOfTheProcessGoesToTheAuditLog() {
        assertThat(open("{'error':{'kind':'forbidden','detail':'No.'}}\n").join())
                .isEqualTo("FORBIDDEN No.");

        assertThat(events).containsExactly("audit: No.");
    }

    @Test
    void aLimitCountsDeletionsAndTheRowsBeforeAResume() {
        topic = Source.single(records(7, "{}", "{'deleted':true}", "{}", "{}")).concat(Source.never());

        var end = open(LIVE.formatted("'start':'latest','limit':3"), "{'run':'r','delivered':1}", OptionalLong.of(7));

        assertThat(end.join()).isEqualTo("end");
        assertThat(events).containsExactly("columns at 7", "2 rows to 9, 3 counted");
    }

    @Test
    void theColumnsSayWhereAReaderOfNewRowsStarts() {
        assertThat(open(LIVE.formatted("'start':'latest','limit':0")).join()).isEqualTo("end");

        assertThat(events).containsExactly("columns at 5");
    }

    @Test
    void rowsThatRetentionHasRemovedAreAnError() {
        topic = Source.single(new SubscriptionEvent.Gap("t", 0, 0, 3, SubscriptionEvent.GapReason.DELETED));

        assertThat(open(EARLIEST).join()).startsWith("RUN_GONE").contains("sluice.sql.live.bytes.max");
        assertThat(starts)
                .containsExactly(new StartPosition.Offsets(Positions.of("t", 0, 0), StartPosition.earliest()));
    }

    @Test
    void aDeletedTopicEndsItsReaders() {
        topic = Source.failed(new SubscriptionException(SubscriptionException.Code.TOPIC_DELETED, "deleted"));

        assertThat(open(EARLIEST).join()).isEqualTo("RUN_GONE The live query has ended.");
    }

    @Test
    void anIdleReaderEndsWhenItLosesTheRightToASource() {
        var end = reader();

        acls = AclIndex.EMPTY;

        assertThat(end.join()).startsWith("FORBIDDEN").contains("orders");
    }

    @Test
    void readersShareOneRenewalAndLearnWhyTheirRunHasEnded() {
        var first = reader();
        var second = reader();
        renewed = CompletableFuture.completedFuture(json("{'ended':{'r':{'kind':'internal','detail':'Broken.'}}}"));

        timers.remove().run();

        assertThat(List.of(first.join(), second.join())).containsOnly("RUN_GONE Broken.");
        assertThat(renewals).containsExactly("{\"runs\":[\"r\"]}");
        assertThat(timers).isEmpty();
    }

    @Test
    void readersLearnThatTheirRunHasLostARight() {
        var end = reader();
        renewed = CompletableFuture.completedFuture(json("{'ended':{'r':{'kind':'forbidden','detail':'No.'}}}"));

        timers.remove().run();

        assertThat(end.join()).isEqualTo("FORBIDDEN No.");
    }

    @Test
    void aPositionBeyondTheRowsCannotBeResumed() {
        topic = Source.failed(new SubscriptionException(SubscriptionException.Code.OFFSET_OUT_OF_RANGE, "beyond"));

        assertThat(open(EARLIEST, "{'run':'r'}", OptionalLong.of(9)).join())
                .isEqualTo("RUN_GONE The live query has no row at this position.");
    }

    @Test
    void readersEndWhenTheProcessStaysSilent() {
        var end = reader();
        renewed = CompletableFuture.failedFuture(new IllegalStateException("down"));

        for (int i = 0; i < RunRenewal.FAILURES_MAX; i++) {
            timers.remove().run();
        }

        assertThat(end.join()).startsWith("RUN_GONE").contains("does not answer");
    }

    @Test
    void aRunWithoutReadersIsNotRenewed() {
        assertThat(open(LIVE.formatted("'start':'latest','limit':0")).join()).isEqualTo("end");

        await("the renewals stop").until(() -> {
            timers.remove().run();
            return timers.isEmpty();
        });
    }
}
