/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.http.forward.Reports;
import io.sluice.http.testing.Web;
import io.sluice.http.transaction.OpenTransactions.Open;
import io.sluice.http.transaction.OpenTransactions.Overdue;
import io.sluice.http.transaction.OpenTransactions.Part;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchBuilder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listing and aborting transactions. The routes have a clock that is a day ahead, so every open transaction is overdue. */
@Tag("slow")
class OpenTransactionsIT {
    private static final int TIMEOUT_MS = 600_000;

    private static Web web;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        web = Web.start(
                data,
                Map.of("transaction.partition.verification.enable", "false"),
                InstantSource.offset(InstantSource.system(), Duration.ofDays(1)));
        await().until(web.node::isReady);
        await().until(() -> post("/v1/writers", "{'name': 'first'}").statusCode() == 200);
    }

    @AfterAll
    static void stop() {
        web.close();
    }

    private static HttpResponse<String> post(String path, String body) throws Exception {
        return web.send("POST", path, body.replace('\'', '"'));
    }

    private static <R extends TransactionResponse> R ask(TransactionRequest<R> request) {
        return await().until(
                        () -> web.node
                                .transactionAccess()
                                .ask(request, TIMEOUT_MS)
                                .join(),
                        response -> response.error() == ErrorCode.NONE);
    }

    /** The transaction and its topic have the same name. It has one record, and a plain one waits behind it. */
    private static TransactionResponse.Producer open(String name, boolean tellsCoordinator) throws Exception {
        Web.json(post("/v1/topics", "{'name': '" + name + "', 'partitions': 1}"), 201);
        PartitionHandle leader =
                web.node.leader(web.node.metadata().topic(name).orElseThrow().id(), 0);
        var producer = ask(new TransactionRequest.Init(name, TIMEOUT_MS, -1, (short) -1));
        if (tellsCoordinator) {
            ask(new TransactionRequest.Add(
                    name, producer.producerId(), producer.producerEpoch(), List.of(leader.partition()), false));
        }
        BatchBuilder batch = BatchBuilder.create();
        batch.producer(producer.producerId(), producer.producerEpoch(), 0).transactional();
        batch.add(0, null, new byte[1]);
        leader.append(
                batch.build(),
                new Enrolment(name, producer.producerId(), producer.producerEpoch(), Enrolment.Mode.VERIFY),
                (short) -1,
                TIMEOUT_MS,
                result -> {});
        await().until(() -> leader.view().highWatermark() == 1);
        Web.json(post("/v1/topics/" + name + "/records", "[{'value': 'behind'}]"), 200);
        return producer;
    }

    private static JsonNode list(String search) throws Exception {
        return Web.json(web.get("/v1/transactions?search=" + search), 200);
    }

    private static List<String> committed(String topic) throws Exception {
        return Web.json(web.get("/v1/topics/" + topic + "/partitions/0/records?offset=0&isolation=read_committed"), 200)
                .findValuesAsText("value");
    }

    @Test
    void anAbortEndsTheTransactionAndFencesItsProducer() throws Exception {
        var producer = open("billing", true);
        JsonNode listed = list("BILL").at("/transactions/0");
        assertThat(listed.path("partitions")).hasToString("{\"billing\":[0]}");
        assertThat(committed("billing")).isEmpty();
        String abort = "{'transactionalId': 'billing', 'started': " + listed.path("started") + "}";

        assertThat(post("/v1/transactions/abort", abort).statusCode()).isEqualTo(204);

        await().untilAsserted(() -> assertThat(committed("billing")).containsExactly("behind"));
        var commit =
                new TransactionRequest.End("billing", producer.producerId(), producer.producerEpoch(), true, false);
        await().until(() ->
                web.node.transactionAccess().ask(commit, TIMEOUT_MS).join().error() == ErrorCode.PRODUCER_FENCED);
        Web.problem(post("/v1/transactions/abort", abort), 409, "not-open");
    }

    @Test
    void aRunningTransactionIsNeitherHangingNorAbortedByMistake() throws Exception {
        open("running", true);

        Web.problem(post("/v1/transactions/abort", "{'transactionalId': 'running', 'started': 1}"), 409, "not-open");
        Web.problem(
                post("/v1/transactions/abort-hanging", "{'topic': 'running', 'partition': 0, 'startOffset': 0}"),
                409,
                "not-open");

        assertThat(list("running").path("transactions")).hasSize(1);
        assertThat(list("").path("hanging").findValuesAsText("topic")).doesNotContain("running");
    }

    @Test
    void aHangingTransactionIsListedAndAborted() throws Exception {
        open("lost", false);
        assertThat(list("").path("hanging").findValuesAsText("topic")).containsExactly("lost");

        assertThat(post("/v1/transactions/abort-hanging", "{'topic': 'lost', 'partition': 0, 'startOffset': 0}")
                        .statusCode())
                .isEqualTo(204);

        await().untilAsserted(() -> assertThat(committed("lost")).containsExactly("behind"));
        assertThat(list("").path("hanging")).isEmpty();
    }

    @Test
    void nothingHangsWhileACoordinatorIsSilent() {
        Open elsewhere = new Open("id", 7, "Ongoing", 0, 1, Map.of("t", List.of(1)));
        List<Part> parts = List.of(new Part(List.of(elsewhere), List.of(new Overdue("t", 0, 0, 7, 0))));

        assertThat(OpenTransactions.found(new Reports.Collected<>(parts, new TreeSet<>()), true)
                        .hanging())
                .hasSize(1);
        assertThat(OpenTransactions.found(new Reports.Collected<>(parts, new TreeSet<>()), false)
                        .hanging())
                .isEmpty();
        assertThat(OpenTransactions.found(new Reports.Collected<>(parts, new TreeSet<>(Set.of(2))), true)
                        .hanging())
                .isEmpty();
    }
}
