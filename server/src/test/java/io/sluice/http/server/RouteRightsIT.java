/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static io.sluice.http.testing.SecureWeb.ROOT;
import static io.sluice.http.testing.Web.json;
import static io.sluice.http.testing.Web.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.util.ByteString;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.http.route.Endpoint;
import io.sluice.http.testing.SecureWeb;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.PatternType;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourcePattern;
import io.sluice.security.acl.ResourceType;
import io.sluice.settings.value.Principal;
import io.sluice.testing.node.StreamsMembers;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every route without a login, without each of its rights, with a denial of each, with exactly its rights, and as the super user. */
@Tag("slow")
class RouteRightsIT {
    /**
     * Request | status | rights | what the response omits without them, if it is not refused. {@code @} is the name of a topic, a group and a writer that exist.
     * A third word of a right is a prefix of that name. The tests of the sockets cover the rights inside a WebSocket.
     */
    private static final String TABLE = """
            GET /health/live | 200 | open
            GET /health/ready | 200 | open
            GET /sluice.js | 200 | open
            GET /sluice.d.ts | 200 | open
            GET /v1/openapi.json | 200 | open
            POST /v1/session {} | 400 | open
            GET /v1/session | 200 | login
            DELETE /v1/session | 204 | login
            POST /v1/tickets | 201 | login
            GET /v1/subscribe | 426 | login
            GET /v1/produce | 426 | login
            GET /metrics | 200 | DESCRIBE CLUSTER
            GET /v1/cluster | 200 | DESCRIBE CLUSTER | partitions
            GET /v1/cluster?totals=true | 200 | login
            GET /v1/nodes | 200 | DESCRIBE CLUSTER | leads
            GET /v1/nodes?details=true | 200 | DESCRIBE CLUSTER | disk
            GET /v1/nodes?details=true | 200 | DESCRIBE CLUSTER, DESCRIBE_CONFIGS CLUSTER | super.users
            GET /v1/nodes/1/configs | 200 | DESCRIBE_CONFIGS CLUSTER
            GET /v1/overview/topics?search=@ | 200 | DESCRIBE TOPIC | @
            GET /v1/overview/topics?search=@ | 200 | DESCRIBE TOPIC, DESCRIBE_CONFIGS TOPIC | retentionMs
            GET /v1/overview/groups | 200 | DESCRIBE GROUP | @
            GET /v1/overview/groups?name=@ | 200 | DESCRIBE GROUP, DESCRIBE TOPIC | "topic"
            GET /v1/history | 200 | DESCRIBE CLUSTER
            GET /v1/history?topic=@ | 200 | DESCRIBE TOPIC
            GET /v1/history?group=@ | 200 | DESCRIBE GROUP
            GET /v1/transactions | 200 | DESCRIBE TRANSACTIONAL_ID | @
            GET /v1/transactions | 200 | DESCRIBE TRANSACTIONAL_ID, DESCRIBE TOPIC | [0]
            POST /v1/transactions/abort {'transactionalId': '@'} | 409 | WRITE TRANSACTIONAL_ID
            POST /v1/transactions/abort-hanging {'topic': '@', 'partition': 0, 'startOffset': 0} | 409 | ALTER CLUSTER
            GET /v1/scrub | 200 | DESCRIBE CLUSTER
            POST /v1/scrub {} | 202 | ALTER CLUSTER
            POST /v1/scrub/give-up {'topic': '@', 'partition': 0, 'firstOffset': 0, 'lastOffset': 0} | 409 | ALTER CLUSTER, DELETE TOPIC
            GET /v1/backups | 200 | DESCRIBE CLUSTER
            POST /v1/backups {'name': '@'} | 409 | ALTER CLUSTER
            POST /v1/backups/verify {'name': '@'} | 409 | ALTER CLUSTER
            DELETE /v1/backups/@ | 409 | ALTER CLUSTER
            GET /v1/backups/jobs/@ | 404 | ALTER CLUSTER
            POST /v1/grants {'subject': 'ann', 'read': [{'topic': '@', 'all': true}], 'write': [{'topic': '@', 'key': 'ann'}]} | 201 | READ TOPIC, WRITE TOPIC
            GET /v1/users | 200 | DESCRIBE CLUSTER
            PUT /v1/users/@ {'password': 'p'} | 204 | ALTER CLUSTER
            DELETE /v1/users/@ | 404 | ALTER CLUSTER
            GET /v1/acls | 200 | DESCRIBE CLUSTER
            POST /v1/acls {'acls': [{'principal': 'User:@', 'operation': 'READ', 'resourceType': 'TOPIC', 'name': '@'}]} | 204 | ALTER CLUSTER
            DELETE /v1/acls?principal=User:@&operation=READ&resourceType=CLUSTER | 404 | ALTER CLUSTER
            GET /v1/acls/check?principal=User:@&operation=READ&resourceType=CLUSTER | 200 | ALTER CLUSTER
            POST /v1/grants/revocations {'subject': 'ann'} | 204 | login
            POST /v1/grants/revocations {'subject': 'ann', 'issuer': 'User:@'} | 204 | ALTER CLUSTER
            GET /v1/denials | 200 | ALTER CLUSTER
            GET /v1/quotas | 200 | DESCRIBE_CONFIGS CLUSTER
            PATCH /v1/quotas {'user': '@', 'rates': {'producer_byte_rate': 1}} | 204 | ALTER_CONFIGS CLUSTER
            GET /v1/topics | 200 | DESCRIBE TOPIC | @
            GET /v1/topics?details=true&offsets=all&limit=1000 | 200 | DESCRIBE TOPIC, DESCRIBE_CONFIGS TOPIC | configs
            POST /v1/topics {'name': '@'} | 409 | CREATE TOPIC
            POST /v1/topics {'name': '@-new'} | 201 | CREATE CLUSTER
            PATCH /v1/topics {'replicas': 1} | 200 | ALTER CLUSTER
            GET /v1/topics/@ | 200 | DESCRIBE TOPIC
            GET /v1/topics/@?configs=all | 200 | DESCRIBE TOPIC, DESCRIBE_CONFIGS TOPIC
            PATCH /v1/topics/@ {} | 400 | ALTER_CONFIGS TOPIC
            PATCH /v1/topics/@ {'partitions': 2, 'replicas': 1} | 200 | ALTER TOPIC, ALTER CLUSTER
            PATCH /v1/topics/@ {'partitions': 2} | 200 | ALTER TOPIC
            PATCH /v1/topics/@ {'partitions': 2, 'configs': {'retention.ms': -1}} | 200 | ALTER TOPIC, ALTER_CONFIGS TOPIC
            DELETE /v1/topics/@ | 204 | DELETE TOPIC
            DELETE /v1/topics/@ | 204 | DELETE CLUSTER
            POST /v1/topics/@/purge {'before': 'latest'} | 200 | DELETE TOPIC
            POST /v1/topics/@/records [{'value': 'v'}] | 200 | WRITE TOPIC
            GET /v1/topics/@/producer?name=p | 200 | WRITE TOPIC
            POST /v1/topics/@/partitions/0/batches | 200 | WRITE TOPIC
            POST /v1/topics/@/partitions/0/batches?writer=@ | 400 | WRITE TOPIC, WRITE TRANSACTIONAL_ID
            GET /v1/topics/@/partitions/0/records | 200 | READ TOPIC
            GET /v1/topics/@/stream?from=earliest&limit=1 | 200 | READ TOPIC
            POST /v1/writers {'name': '@', 'group': '@'} | 200 | WRITE TRANSACTIONAL_ID, DESCRIBE GROUP
            POST /v1/transactions {'records': [{'topic': '@', 'value': 'v'}]} | 200 | WRITE TOPIC
            POST /v1/transactions {'token': 'TOKEN', 'group': '@', 'positions': {'@': {'0': 1}}} | 200 | WRITE TRANSACTIONAL_ID, READ GROUP, READ TOPIC
            GET /v1/groups | 200 | DESCRIBE GROUP | @
            GET /v1/groups | 200 | DESCRIBE CLUSTER | @
            GET /v1/groups?details=true | 200 | DESCRIBE GROUP, DESCRIBE TOPIC | committed
            GET /v1/groups/@ | 200 | DESCRIBE GROUP
            GET /v1/groups?details=true&name=@ | 200 | DESCRIBE GROUP, DESCRIBE_CONFIGS GROUP | configs
            PATCH /v1/groups/@ {'configs': {'streams.num.standby.replicas': 1}} | 204 | ALTER_CONFIGS GROUP
            POST /v1/groups/@/offsets {'topic': '@', 'to': 'latest'} | 200 | READ GROUP, READ TOPIC
            DELETE /v1/groups/@ | 204 | DELETE GROUP
            GET /v1/queues/@ | 200 | DESCRIBE GROUP
            GET /v1/queues/@?configs=all | 200 | DESCRIBE GROUP, DESCRIBE_CONFIGS GROUP
            PATCH /v1/queues/@ {'configs': {'no.such.key': 1}} | 400 | ALTER_CONFIGS GROUP
            POST /v1/queues/@/lease {'topics': ['@'], 'wait': 1} | 200 | READ GROUP, READ TOPIC
            POST /v1/queues/@/acks {'lease': '00000000-0000-0000-0000-000000000001', 'topic': '@', 'partition': 0, 'accept': [[5, 5]]} | 409 | READ GROUP, READ TOPIC
            GET /v1/queues/@/stream?topics=@ | 200 | READ GROUP, READ TOPIC
            POST /v1/queues/@/redrive {'partition': 0, 'offset': 0} | 404 | READ GROUP, READ TOPIC dlq.
            """;

    private static final AtomicInteger NAMES = new AtomicInteger(1000);

    private static SecureWeb node;

    /** The name of the resources for the rows that change nothing. Each row still has its own users. */
    private static String onlyRead;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = new SecureWeb(folder, Map.of());
        onlyRead = createResources(false);
        openTransaction(onlyRead);
    }

    private static void openTransaction(String name) throws Exception {
        json(node.retry(node.asRoot("POST /v1/writers {'name': '" + name + "'}")), 200);
        TransactionAccess coordinators = node.web.node.transactionAccess();
        var producer = coordinators
                .ask(new TransactionRequest.Init(name, 900_000, -1, (short) -1), 90_000)
                .join();
        var partition = new TopicPartition(
                node.web.node.metadata().topic(name).orElseThrow().id(), name, 0);
        var add = new TransactionRequest.Add(
                name, producer.producerId(), producer.producerEpoch(), List.of(partition), false);
        assertThat(coordinators.ask(add, 90_000).join().error()).isEqualTo(ErrorCode.NONE);
        await().until(() ->
                node.send(node.asRoot("GET /v1/overview/groups")).body().contains("\"topic\""));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    record Row(String request, int status, String rights, String omitted) {
        List<Acl> acls(String user, String name) {
            return Stream.of(rights.split(", ", -1))
                    .map(right -> right.split(" ", -1))
                    .map(right -> Acl.allow(
                            Principal.user(user),
                            Operation.valueOf(right[0]),
                            right[1].equals("CLUSTER")
                                    ? Resource.CLUSTER
                                    : new Resource(
                                            ResourceType.valueOf(right[1]), (right.length > 2 ? right[2] : "") + name)))
                    .toList();
        }

        boolean uses(Endpoint endpoint) {
            String[] parts = request.split("[ ?]", -1);
            List<String> path = Stream.of(parts[1].split("/", -1))
                    .filter(segment -> !segment.isEmpty())
                    .toList();
            return endpoint.method().value().equals(parts[0])
                    && endpoint.path().match(path).isPresent();
        }
    }

    static Stream<Row> rows() {
        return TABLE.lines()
                .map(line -> line.split(" \\| ", -1))
                .map(cells ->
                        new Row(cells[0], Integer.parseInt(cells[1]), cells[2], cells.length > 3 ? cells[3] : null));
    }

    @Test
    void everyRouteHasARow() {
        assertThat(OpenApiTest.endpoints())
                .filteredOn(endpoint -> rows().noneMatch(row -> row.uses(endpoint)))
                .extracting(Endpoint::name)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aRouteNeedsExactlyItsRights(Row row) throws Exception {
        HttpResponse<String> anonymous = node.send(node.request(row.request()));
        if (row.rights().equals("open")) {
            assertThat(anonymous.statusCode()).isEqualTo(row.status());
            return;
        }
        problem(anonymous, 401, "unauthorized");
        assertThat(anonymous.headers().firstValue("WWW-Authenticate")).isPresent();
        if (row.rights().equals("login")) {
            assertServed(row, "nobody", "unused");
            return;
        }

        boolean queue = row.request().contains("/queues/");
        boolean get = row.request().startsWith("GET");
        String name = get && !queue ? onlyRead : createResources(queue);
        String exact = newUser("exact");
        node.add(row.acls(exact, name));
        List<String> refused = usersWithTooFewRights(row, name);
        String before = state(name);
        for (String user : refused) {
            assertRefused(row, user, name);
        }
        assertThat(state(name)).isEqualTo(before);
        if (row.omitted() == null) {
            assertThat(send(row, "nobody", "missing").body().replace("missing", name))
                    .as("a missing resource looks like a hidden one")
                    .isEqualTo(send(row, "nobody", name).body());
        }
        assertServed(row, exact, name);
        assertServed(row, ROOT, get ? name : createResources(queue));
    }

    @Test
    void transactionalBatchesMustNameTheirWriter() throws Exception {
        String name = createResources(false);
        node.allow(name, Operation.WRITE, Resource.topic(name));

        HttpResponse<String> response =
                node.send(withBatch(node.request(name, "POST /v1/topics/" + name + "/partitions/0/batches"), true));

        assertThat(problem(response, 403, "forbidden").toString()).contains("parameter writer");
    }

    @Test
    void responsesRevealNothingAboutATopicThatMayNotBeDescribed() throws Exception {
        String name = createResources(false);
        node.allow(name, Operation.WRITE, Resource.transactionalId(name));
        node.allow(name, Operation.DESCRIBE, Resource.group(name));
        node.allow(name, Operation.ALTER_CONFIGS, Resource.topic(name));
        String open = "POST /v1/writers {'name': '@', 'group': '@'}".replace("@", name);

        assertThat(json(node.send(ROOT, open), 200).get("positions")).hasSize(1);
        assertThat(json(node.send(name, open), 200).get("positions")).isEmpty();
        assertThat(json(node.send(name, "GET /v1/topics"), 200).get("total").asInt())
                .isZero();
        assertThat(node.send(name, "PATCH /v1/topics/" + name + " {'configs': {'retention.ms': -1}}")
                        .statusCode())
                .isEqualTo(204);
    }

    @Test
    void aStreamsGroupNamesOnlyTopicsThatMayBeDescribed() throws Exception {
        // Given a group whose status is about a changelog that the user may not describe
        String name = createResources(false);
        String hidden = name + "-changelog";
        json(node.send(ROOT, "POST /v1/topics {'name': '" + hidden + "', 'partitions': 3}"), 201);
        node.allow(name, Operation.DESCRIBE, Resource.group(name));
        node.allow(name, Operation.DESCRIBE, Resource.topic(name));

        for (String path : List.of("GET /v1/groups/", "GET /v1/overview/groups?name=")) {
            await().untilAsserted(() -> {
                new StreamsMembers(node.web.node, name).joinUntil("NotReady", "a");

                assertThat(node.send(ROOT, path + name).body()).contains(hidden);
                assertThat(node.send(name, path + name).body())
                        .contains("NotReady")
                        .doesNotContain(hidden);
            });
        }
    }

    @Test
    void describingTheClusterListsGroupsWithoutTheirDetails() throws Exception {
        String name = createResources(false);
        node.allow(name, Operation.DESCRIBE, Resource.CLUSTER);

        assertThat(node.send(name, "GET /v1/groups?details=true").body())
                .contains(name)
                .doesNotContain("members");
    }

    @Test
    void describingTheClusterDoesNotShowWhatAGroupReads() throws Exception {
        String user = newUser("overview");
        node.allow(user, Operation.DESCRIBE, Resource.CLUSTER);
        node.allow(user, Operation.DESCRIBE, Resource.topic(onlyRead));

        assertThat(node.send(user, "GET /v1/overview/groups?name=" + onlyRead).body())
                .contains(onlyRead, "\"members\":null", "\"topics\":[]");
    }

    @Test
    void describingTheClusterDoesNotShowWhoIsASuperUser() throws Exception {
        String user = newUser("curious");
        String stored = newUser("stored");
        node.setPassword(stored, "secret");
        node.allow(user, Operation.DESCRIBE, Resource.CLUSTER);
        String list = "GET /v1/users?search=" + stored;

        assertThat(node.send(user, list).body()).contains(stored).doesNotContain("superUser");
        assertThat(node.send(ROOT, list).body()).contains("superUser");
    }

    private static String newUser(String kind) {
        return kind + "-" + NAMES.incrementAndGet();
    }

    private static List<String> usersWithTooFewRights(Row row, String name) {
        List<String> users = new ArrayList<>(List.of("nobody"));
        List<Acl> acls = new ArrayList<>();
        for (int right = 0; right < row.acls(name, name).size(); right++) {
            String lacking = newUser("lacking-" + right);
            String denied = newUser("denied-" + right);
            List<Acl> others = new ArrayList<>(row.acls(lacking, name));
            Acl needed = others.remove(right);
            ResourceType type = needed.pattern().type();
            acls.addAll(others);
            acls.addAll(row.acls(denied, name));
            acls.add(new Acl(
                    type == ResourceType.CLUSTER
                            ? needed.pattern()
                            : new ResourcePattern(
                                    type, needed.pattern().name().replace(name, "name-"), PatternType.PREFIXED),
                    Principal.user(denied),
                    Acl.WILDCARD,
                    needed.operation(),
                    Permission.DENY));
            users.addAll(List.of(lacking, denied));
        }
        node.add(acls);
        return users;
    }

    private static void assertRefused(Row row, String user, String name) throws Exception {
        HttpResponse<String> response = send(row, user, name);
        if (row.omitted() == null) {
            problem(response, 403, "forbidden");
        } else {
            assertThat(json(response, 200).toString())
                    .as(user)
                    .doesNotContain(row.omitted().replace("@", name));
        }
    }

    private static void assertServed(Row row, String user, String name) throws Exception {
        HttpResponse<String> response = send(row, user, name);
        assertThat(response.statusCode()).as("%s: %s", user, response.body()).isEqualTo(row.status());
        assertThat(response.headers().allValues("Cache-Control")).containsExactly("no-store");
        assertThat(response.body()).doesNotContain("PRIVATE KEY");
        if (row.omitted() != null) {
            assertThat(response.body()).contains(row.omitted().replace("@", name));
        }
    }

    private static HttpResponse<String> send(Row row, String user, String name) throws Exception {
        String line = row.request().replace("@", name);
        if (line.contains("TOKEN")) {
            line = line.replace(
                    "TOKEN",
                    json(node.send(node.asRoot("POST /v1/writers {'name': '" + name + "'}")), 200)
                            .get("token")
                            .asText());
        }
        HttpRequest.Builder request = node.request(user, line);
        if (line.contains("/stream?topics")) {
            // This stream has no end, so only its headers are awaited.
            return node.client.send(
                    request.build(),
                    head -> head.statusCode() == 200
                            ? BodySubscribers.mapping(BodySubscribers.ofInputStream(), open -> "")
                            : BodyHandlers.ofString().apply(head));
        }
        return node.retry(line.contains("/batches") ? withBatch(request, false) : request);
    }

    private static HttpRequest.Builder withBatch(HttpRequest.Builder request, boolean transactional) {
        BatchBuilder batch = BatchBuilder.create();
        if (transactional) {
            batch.producer(1, (short) 0, 0).transactional();
        }
        batch.add(System.currentTimeMillis(), null, new byte[1]);
        return request.setHeader("Content-Type", "application/vnd.sluice.batches")
                .POST(BodyPublishers.ofByteArray(
                        ByteString.fromByteBuffer(batch.build()).toArray()));
    }

    private static String createResources(boolean queue) throws Exception {
        String name = "name-" + NAMES.incrementAndGet();
        node.topic(name);
        String group = queue
                ? "POST /v1/queues/@/lease {'topics': ['@'], 'wait': 1}"
                : "POST /v1/groups/@/offsets {'topic': '@', 'to': 'earliest'}";
        json(node.retry(node.asRoot(group.replace("@", name))), 200);
        if (queue) {
            await().until(() ->
                    node.send(node.asRoot("GET /v1/queues/" + name)).body().contains("\"start\""));
        }
        return name;
    }

    private static String state(String name) throws Exception {
        return json(node.send(node.asRoot("GET /v1/topics/" + name)), 200) + " "
                + json(node.send(node.asRoot("GET /v1/groups/" + name)), 200).findValues("offset")
                + node.web.node.metadata().topic(name + "-new");
    }
}
