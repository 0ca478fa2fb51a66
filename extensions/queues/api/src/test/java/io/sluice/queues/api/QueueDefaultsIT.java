/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.testing.QueueNode;
import io.sluice.http.testing.Web;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A queue that nobody has configured loses no job, and runs no wrong one. */
@Timeout(300)
@Tag("slow")
class QueueDefaultsIT {
    @RegisterExtension
    static final QueueNode NODE = new QueueNode();

    private static void create(String name, int partitions) throws Exception {
        Web.json(NODE.post("root", "/v1/topics", "{'name':'" + name + "','partitions':" + partitions + "}"), 201);
        Web.json(NODE.patch("root", name, ""), 200);
    }

    private static JsonNode lease(String group, String topic, int max) throws Exception {
        return NODE.post(
                        "/v1/queues/" + group + "/lease", "{'topics':['" + topic + "'],'wait':30000,'max':" + max + "}")
                .get("records");
    }

    private static void settleAll(String group, JsonNode jobs, String outcome) throws Exception {
        NODE.post(
                "/v1/queues/" + group + "/acks",
                "{'lease':%s,'topic':%s,'partition':0,'%s':[[%s,%s]]}"
                        .formatted(
                                jobs.at("/0/lease"),
                                jobs.at("/0/topic"),
                                outcome,
                                jobs.at("/0/offset"),
                                jobs.get(jobs.size() - 1).get("offset")));
    }

    @Test
    void aQueueGetsTheJobsSinceItsCreationWhateverTheirTimestamps() throws Exception {
        Web.json(NODE.post("root", "/v1/topics", "{'name':'since','partitions':1}"), 201);
        NODE.post(
                "/v1/topics/since/records",
                "[{'value':'before','timestamp':" + (System.currentTimeMillis() + 600_000) + "}]");
        Web.json(NODE.patch("root", "since", ""), 200);

        NODE.post("/v1/topics/since/records", "[{'value':'old','timestamp':1},{'value':'new'}]");

        assertThat(NODE.lease("since", 9).findValuesAsText("value")).containsExactly("old", "new");
        assertThat(NODE.get("/v1/queues/since").get("configs")).isEmpty();
    }

    @Test
    void aReleasedJobWaitsForASecond() throws Exception {
        create("outage", 1);
        NODE.produce("outage", 1);
        JsonNode job = NODE.lease("outage", 1);
        long beforeMs = System.currentTimeMillis();

        settleAll("outage", job, "release");

        assertThat(NODE.lease("outage", 1).at("/0/count").asInt()).isEqualTo(2);
        assertThat(System.currentTimeMillis() - beforeMs).isGreaterThanOrEqualTo(1_000);
    }

    @Test
    void aDelayThatOutlastsAChosenRetentionIsRefused() throws Exception {
        create("brief", 1);
        NODE.produce("brief", 1);
        String configs = "{\"configs\":{\"retention.ms\":3600000}}";
        Web.json(
                NODE.web.send(NODE.request("root", "/v1/topics/brief")
                        .header("Content-Type", "application/json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(configs))),
                200);
        String ack = "{'lease':" + NODE.lease("brief", 1).at("/0/lease")
                + ",'topic':'brief','partition':0,'release':[[0,0]],'delay':";

        JsonNode refusal = Web.problem(NODE.post("root", "/v1/queues/brief/acks", ack + "3600000}"), 400, "bad-body");

        assertThat(refusal.toString()).contains("retention.ms");
        NODE.post("/v1/queues/brief/acks", ack + "60000}");
        assertThat(NODE.get("/v1/queues/brief").at("/partitions/0/retries")).hasToString("[0]");
    }

    @Test
    void aRedriveReachesOnlyItsQueueAndOnlyOnce() throws Exception {
        create("notify", 1);
        Web.json(NODE.patch("root", "refund", ""), 200);
        NODE.produce("notify", 120);
        settleAll("refund", lease("refund", "notify", 120), "accept");
        settleAll("notify", NODE.lease("notify", 120), "reject");
        assertThat(NODE.awaitDeadLetters("notify", 120).at("/119/value").asText())
                .isEqualTo("job 119");
        String path = "/v1/queues/notify/redrive";

        assertThat(NODE.post(path, "{'partition':0,'offset':7}")
                        .get("duplicate")
                        .asBoolean())
                .isFalse();
        JsonNode all = NODE.post(path, "{'partition':0,'offset':0,'last':119}");

        assertThat(all.get("duplicate")).hasToString("[7]");
        assertThat(all.get("sent")).hasSize(119);
        JsonNode again = NODE.lease("notify", 200);
        assertThat(again.findValuesAsText("count")).hasSize(120).containsOnly("1");
        settleAll("notify", again, "accept");
        assertThat(NODE.post(path, "{'partition':0,'offset':0,'last':119}").get("sent"))
                .isEmpty();
        NODE.awaitCounts("notify", 0, 0, 0);
        NODE.awaitCounts("refund", 0, 0, 0);
        assertThat(NODE.get("/v1/topics/dlq.notify").at("/configs/retention.ms").asText())
                .isEqualTo("-1");
    }

    @Test
    void aDeadLetterTopicThatCannotWorkIsRefused() throws Exception {
        Web.json(
                NODE.post(
                        "root",
                        "/v1/topics",
                        "{'name':'dlq.table','partitions':1,'configs':{'cleanup.policy':'compact'}}"),
                201);

        for (String topic : List.of("failed", "dlq.table", "dlq.no way")) {
            Web.problem(
                    NODE.patch("root", "misnamed", "'errors.deadletterqueue.topic.name':'" + topic + "'"),
                    400,
                    "bad-config");
        }
    }

    @Test
    void workersThatFinishOneJobAndLeaveSpendNoAttemptOfTheOthers() throws Exception {
        create("orderly", 1);
        NODE.produce("orderly", 10);

        List<String> output = NODE.script("root", """
        for (let worker = 0; worker < 10; worker++) {
          const window = { records: worker % 2 ? 10 : 1 };
          for await (const job of queue(url, { group: 'orderly', topic: 'orderly', window, credentials })) {
            console.log(job.count);
            await job.accept();
            break;
          }
        }
        """);

        assertThat(output).hasSize(10).containsOnly("1");
    }

    @Test
    void aJobThatEndsItsWorkersTakesNoOtherWithItInAnyPartition() throws Exception {
        create("poison", 3);
        NODE.configure("poison", "share.retry.backoff.ms", "1");
        NODE.post(
                "/v1/topics/poison/records",
                IntStream.range(0, 30)
                        .mapToObj(i -> "{'partition':" + i % 3 + ",'value':'job " + i + "'}")
                        .toList()
                        .toString());

        // The worker acknowledges late, so that it has other jobs when it ends.
        // Its end may swallow the answer to an acknowledgement, so only the node knows when all are done.
        List<String> output = NODE.script("root", """
        let socket, crashes = 0;
        class Watched extends WebSocket { constructor(...all) { super(...all); socket = this; } }
        const done = new Set();
        const jobs = queue(url, { group: 'poison', topic: 'poison', window: { records: 30 }, credentials, WebSocket: Watched });
        const headers = { Authorization: `Bearer ${await credentials.token()}` };
        const check = setInterval(async () => {
          const { waiting, inDelivery } = await (await fetch(`${url}v1/queues/poison`, { headers })).json();
          if (crashes >= 5 && waiting + inDelivery === 0) jobs.close();
        }, 100);
        for await (const job of jobs) {
          const mine = socket;
          if (job.value === 'job 2') setTimeout(() => { mine.close(); crashes++; }, 20);
          else setTimeout(() => { done.add(job.value); job.accept().catch(() => {}); }, 40);
        }
        clearInterval(check);
        console.log(crashes, done.size);
        """);

        assertThat(output).containsExactly("5 29");
        assertThat(NODE.awaitDeadLetters("poison", 1).findValues("offset")).hasSize(1);
        NODE.awaitCounts("poison", 0, 0, 0);
    }
}
