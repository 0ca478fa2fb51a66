/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Queries against a fake node, whose connections break. */
class QueryIT {
    private static final class Reader implements Flow.Subscriber<Row> {
        final List<Object> numbers = new CopyOnWriteArrayList<>();
        final CompletableFuture<String> end = new CompletableFuture<>();
        Flow.Subscription subscription;

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            given.request(2);
        }

        @Override
        public void onNext(Row row) {
            numbers.add(row.get("N"));
        }

        @Override
        public void onError(Throwable error) {
            end.complete(error.getMessage());
        }

        @Override
        public void onComplete() {
            end.complete("complete");
        }

        String end() throws Exception {
            return end.get(90, TimeUnit.SECONDS);
        }
    }

    private final Reader reader = new Reader();

    private static SluiceClient client(String... nodes) {
        return SluiceClient.builder(nodes)
                .backOff(Duration.ofMillis(1), Duration.ofMillis(20))
                .build();
    }

    /** Reads two of five rows, cuts the connection, and then requests the rest. */
    private String cutAfterTwoRows(FakeQueries first, FakeQueries second) throws Exception {
        try (var one = new FakeServer(first);
                var other = new FakeServer(second);
                var client = client(one.address(), other.address())) {
            client.query("SELECT", Map.of("rows", 5)).subscribe(reader);
            await().until(() -> reader.numbers.size() == 2);
            one.cutAll();
            reader.subscription.request(10);
            return reader.end();
        }
    }

    private static FakeQueries forgetful() {
        var node = new FakeQueries(true);
        node.forgetful = true;
        return node;
    }

    @Test
    void aLiveQueryFindsTheNodeWithItsRunAndContinuesWithTheNextRow() throws Exception {
        var first = new FakeQueries(true);
        var second = forgetful();

        assertThat(cutAfterTwoRows(first, second)).isEqualTo("complete");

        assertThat(reader.numbers).containsExactly(0L, 1L, 2L, 3L, 4L);
        assertThat(second.queries).hasSize(1);
        assertThat(first.queries.get(1).get("delivered").asLong()).isEqualTo(2);
    }

    @Test
    void aLiveQueryFailsIfNoNodeHasItsRun() throws Exception {
        assertThat(cutAfterTwoRows(forgetful(), forgetful())).startsWith(SluiceException.RUN_GONE);
    }

    @Test
    void aLookupFailsRatherThanRepeatingRows() throws Exception {
        assertThat(cutAfterTwoRows(new FakeQueries(false), new FakeQueries(false)))
                .startsWith(SluiceException.CONNECTION_LOST);

        assertThat(reader.numbers).containsExactly(0L, 1L);
    }

    @Test
    void parametersTravelApartFromTheTextAndAMistakeHasItsPlace() throws Exception {
        var node = new FakeQueries(true);
        try (var server = new FakeServer(node);
                var client = client(server.address())) {
            List<?> values = List.of("'", new BigDecimal("200.10"), 7, true, new byte[] {1}, Instant.EPOCH);

            client.query("SELEKT :a", Map.of("a", values)).subscribe(reader);

            assertThat(reader.end()).isEqualTo("BAD_SQL: line 1, column 2: no");
            assertThat(node.queries.get(0).get("sql").asText()).isEqualTo("SELEKT :a");
            assertThat(node.queries.get(0).at("/parameters/a"))
                    .hasToString("[\"'\",200.1,7,true,\"AQ==\",\"1970-01-01T00:00:00Z\"]");
        }
    }

    @Test
    void aParameterThatSqlHasNoTypeForIsRefusedAtOnce() {
        try (var client = client("http://127.0.0.1:8080")) {
            assertThatThrownBy(() -> client.query("SELECT", Map.of("a", Double.NaN)))
                    .hasMessage("a parameter can't be NaN");
        }
    }
}
