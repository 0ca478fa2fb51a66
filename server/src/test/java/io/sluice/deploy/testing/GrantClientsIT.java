/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.StreamConverters;
import io.sluice.client.Positions;
import io.sluice.client.Produce;
import io.sluice.client.Record;
import io.sluice.client.RecordSubscriber;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartFrom;
import io.sluice.client.Subscribe;
import io.sluice.client.SubscriptionListener;
import io.sluice.testing.Patience;
import io.sluice.testing.Requirement;
import io.sluice.testing.TokenIssuer;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.reactivestreams.Publisher;

/** Both clients with grants, against a broker with logins. Each test is another customer of the same topic. */
@Tag("slow")
class GrantClientsIT {
    private static final TokenIssuer ISSUER = new TokenIssuer();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Subscribe ORDERS = Subscribe.to("orders").from(StartFrom.earliest());
    private static final int SHORT_MS = 2_000;
    private static final int LONG_MS = 600_000;

    @TempDir
    private static Path folder;

    private static SluiceBroker broker;
    private static String shop;

    @BeforeAll
    static void start() throws Exception {
        SluiceBroker.Builder builder = SluiceBroker.builder()
                .config("sluice.http.listen", "http://127.0.0.1:0")
                .config("sluice.http.authentication", "bearer");
        ISSUER.settings(folder).forEach(builder::config);
        broker = builder.start();
        shop = "Bearer " + ISSUER.token("shop", Duration.ofHours(1));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
        }
        try (SluiceClient other = client(() -> grant("other", LONG_MS))) {
            write(other, Source.single(Record.of("orders", "other/1", "secret")));
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void javaStreamsLoseNothingWhileTheirGrantsAreRenewed() {
        // Given
        var reads = new AtomicInteger();
        var writes = new AtomicInteger();
        List<String> read = new CopyOnWriteArrayList<>();
        try (SluiceClient reader = client(() -> shortGrant(reads));
                SluiceClient writer = client(() -> shortGrant(writes))) {
            var reading = each(reader.subscribe(ORDERS), record -> read.add(record.valueAsString()));

            // When
            long written = write(
                    writer,
                    Source.range(0, 10_000)
                            .throttle(1, Duration.ofMillis(20))
                            .takeWhile(n -> reads.get() < 3 || writes.get() < 3, true)
                            .map(n -> Record.of("orders", "ann/1", n.toString())));

            // Then
            await().until(() -> read.size() >= written || reading.isDone());
            assertThat(reading).isNotDone();
            assertThat(read)
                    .isEqualTo(LongStream.range(0, written)
                            .mapToObj(Long::toString)
                            .toList());
        }
    }

    @Test
    void aJavaTableFollowsItsCustomerUntilTheRevocation() {
        // Given
        String grant = grant("bob", LONG_MS);
        List<Set<String>> keys = new CopyOnWriteArrayList<>();
        try (SluiceClient client = client(() -> grant)) {
            write(client, Source.from(List.of("bob/1", "bob/2")).map(key -> Record.of("orders", key, "pen")));
            var table = each(client.table(ORDERS), rows -> keys.add(rows.keySet()));
            await().until(() -> keys.size() == 1 || table.isDone());
            write(client, Source.single(Record.of("orders", "bob/1", null)));
            await().until(() -> keys.size() == 2 || table.isDone());

            // When
            revoke("bob");

            // Then
            assertThatThrownBy(table::get).hasMessageContainingAll("REFUSED", "401");
            assertThat(keys).containsExactly(Set.of("bob/1", "bob/2"), Set.of("bob/2"));
        }
    }

    @Test
    void aSlowJavaReaderSkipsReplacedValuesWithConflate() {
        try (SluiceClient client = client(() -> grant("eve", LONG_MS))) {
            // Given
            write(client, Source.single(Record.of("orders", "eve/1", "open")));
            var values = Source.fromPublisher(
                            client.subscribe(ORDERS.from(StartFrom.snapshot()).conflate()))
                    .map(Record::valueAsString)
                    .runWith(StreamConverters.asJavaStream(), broker.broker().actorSystem())
                    .iterator();
            assertThat(values.next()).isEqualTo("open");

            // When
            for (int batch = 0; batch < 20; batch++) {
                write(
                        client,
                        Source.repeat(Record.of("orders", "eve/1", "paid")).take(100));
            }
            write(client, Source.single(Record.of("orders", "eve/1", "sent")));

            // Then
            assertThat(Stream.generate(values::next).takeWhile("paid"::equals).count())
                    .isLessThan(2_000);
        }
    }

    @Test
    void aJavaRequestIsRepeatedWithANewGrant() throws Exception {
        String revoked = grant("cy", LONG_MS);
        revoke("cy");
        var grants = new ArrayDeque<>(List.of("no grant", revoked, grant("cy", LONG_MS)));

        try (SluiceClient client = client(grants::remove)) {
            assertThat(client.position(Produce.to("orders").producer("till", 0))
                            .get()
                            .next())
                    .isZero();
        }
    }

    @Test
    void aJavaListenerIsToldAfterTheLastOldRecord() {
        List<String> events = new CopyOnWriteArrayList<>();
        Subscribe told = ORDERS.notifyCaughtUp().listener(new SubscriptionListener() {
            @Override
            public void onCaughtUp(Positions positions) {
                events.add("caught up");
            }
        });

        try (SluiceClient client = client(() -> grant("other", LONG_MS))) {
            var reading = each(client.subscribe(told), record -> events.add(record.keyAsString()));

            await().until(() -> events.size() == 2 || reading.isDone());
            assertThat(events).containsExactly("other/1", "caught up");
        }
    }

    @Test
    void sluiceJsLosesNothingWhileGrantsAreRenewedAndEndsAtTheRevocation() throws Exception {
        String output = node("""
                const [url, authorization, short, long] = process.argv.slice(2), topic = 'orders';
                const source = await (await fetch(url + '/sluice.js')).text();
                const { produce, subscribe, table } = await import('data:text/javascript,' + encodeURIComponent(source));
                const post = (path, body) => fetch(url + path, { method: 'POST', body, headers: { authorization, 'content-type': 'application/json' } });
                const issue = async (body) => (await (await post('/v1/grants', body)).json()).grant;
                let reads = 0, value;
                const records = subscribe(url, { topic, from: 'earliest', grant: () => issue(++reads < 3 ? short : long) });
                const grant = () => issue(long);
                for (let n = 0; reads < 3; n++) {
                  await produce(url, topic, [{ key: 'dee/1', value: value = String(n) }], { grant });
                  const record = (await records.next()).value;
                  if (record.value !== value) console.log('expected', value, record);
                  await new Promise((resolve) => setTimeout(resolve, 20));
                }
                records.close();

                const only = await issue(long), orders = table(url, { topic, grant: () => only });
                orders.subscribe(() => {
                  const { rows, status, error } = orders.getSnapshot();
                  console.log(status, [...rows.keys()].join(), rows.get('dee/1') === value, error?.code);
                  if (status === 'live') post('/v1/grants/revocations', '{"subject": "dee"}');
                  if (status === 'failed') process.exit();
                });
                """);

        assertThat(output.lines())
                .containsExactly(
                        "live dee/1 true undefined",
                        "reconnecting dee/1 true undefined",
                        "failed dee/1 true UNAUTHORIZED");
    }

    private static String node(String script) throws Exception {
        Requirement.NODE.check();
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        "node",
                        "--no-warnings",
                        Files.writeString(folder.resolve("test.mjs"), script).toString(),
                        broker.http().orElseThrow().toString(),
                        shop,
                        request("dee", SHORT_MS),
                        request("dee", LONG_MS))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        process.waitFor(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
        process.destroyForcibly();
        return Files.readString(output);
    }

    private static SluiceClient client(Supplier<String> grants) {
        return SluiceClient.builder(broker.http().orElseThrow().toString())
                .grant(grants)
                .build();
    }

    private static <T> CompletableFuture<?> each(Publisher<T> publisher, Consumer<T> action) {
        return Source.fromPublisher(publisher)
                .runForeach(action::accept, broker.broker().actorSystem())
                .toCompletableFuture();
    }

    private static long write(SluiceClient client, Source<Record, ?> records) {
        RecordSubscriber orders = client.produce(Produce.to("orders"));
        records.runWith(Sink.fromSubscriber(orders), broker.broker().actorSystem());
        return orders.done()
                .toCompletableFuture()
                .orTimeout(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** The third is long: on a slow machine, three short ones in a row could expire on their way. */
    private static String shortGrant(AtomicInteger calls) {
        return grant("ann", calls.incrementAndGet() < 3 ? SHORT_MS : LONG_MS);
    }

    private static String grant(String subject, int lifetimeMs) {
        return post("/v1/grants", request(subject, lifetimeMs)).replaceAll("(?s).*\"(sluice-grant[^\"]+).*", "$1");
    }

    private static String request(String subject, int lifetimeMs) {
        return """
                {"subject": "%1$s", "lifetime_ms": %2$d, "write": [{"topic": "orders", "key_prefix": "%1$s/"}],
                 "read": [{"topic": "orders", "filter": "key startsWith :own", "parameters": {"own": "%1$s/"}}]}
                """.formatted(subject, lifetimeMs);
    }

    private static void revoke(String subject) {
        post("/v1/grants/revocations", "{\"subject\": \"" + subject + "\"}");
    }

    private static String post(String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(broker.http().orElseThrow().resolve(path))
                .headers("Authorization", shop, "Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body, UTF_8))
                .build();
        HttpResponse<String> response =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as("%s", response.body()).isLessThan(300);
        return response.body();
    }
}
