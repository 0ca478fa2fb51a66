/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.engine;

import static io.sluice.security.TestSecurity.PEER;
import static io.sluice.security.engine.EngineResources.CONNECT;
import static io.sluice.security.engine.EngineResources.SQL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.security.TestSecurity;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.user.ClusterSecret;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The logins that the SQL process signs, and the names that belong to queries. */
class QueryLoginsTest {
    private static final Principal ANN = Principal.user("ann");
    private static final Resource STATE = Resource.topic("_sluice_sql_a_state");

    private final TestSecurity node = new TestSecurity(Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:root"));
    private final DerivedLogins logins = node.security.derivedLogins();

    @BeforeEach
    void storeSecretAndUser() {
        node.setSecret(ClusterSecret.create(Secret::random));
        node.setPassword("ann", "secret");
        Stream.of(Resource.topic("*"), Resource.group("*"), Resource.transactionalId("*"), Resource.CLUSTER)
                .forEach(all -> node.add(Acl.allow(Principal.user("wildcard"), Operation.ALL, all)));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void claim(EngineResources engine) {
        engine.topics().forEach(topic -> node.createTopic(topic, true));
    }

    /** Signs as the SQL process does. */
    private Optional<Identity> logIn(String name) {
        byte[] signature = logins.queryKey().newMac("HmacSHA256").doFinal(("derived token\n" + name).getBytes(UTF_8));
        return logins.checkToken(Secret.of("sluice." + HexFormat.of().formatHex(signature) + "." + name));
    }

    private Access query(InetAddress from, String id) {
        return access(logIn(logins.queryStem(new Session(ANN, from, "HTTP")) + "." + id)
                .orElseThrow());
    }

    private Access access(Identity identity) {
        return node.security.access(new Session(identity, PEER.address(), PEER.listener()));
    }

    private Access access(String who) {
        return switch (who) {
            case "engine" -> access(logins.ofEngine(SQL).identity());
            case "worker" -> access(logins.ofEngine(CONNECT).identity());
            case "connector" -> access(logins.ofConnector(ANN, "a").identity());
            case "query" -> query(PEER.address(), "a");
            case "session" -> query(PEER.address(), "session");
            default -> access(Identity.of(Principal.user(who)));
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            engine    | TOPIC            | __sluice_sql          | READ WRITE CREATE DESCRIBE
            engine    | TRANSACTIONAL_ID | sluice-sql            | WRITE DESCRIBE
            engine    | TOPIC            | _sluice_sql_a_state   | DELETE DESCRIBE
            engine    | GROUP            | _sluice_sql_a_        | DELETE DESCRIBE
            engine    | TOPIC            | orders                | ''
            engine    | TOPIC            | __connect_configs     | ''
            worker    | TOPIC            | _sluice_sql_a_state   | ''
            worker    | TOPIC            | __sluice_sql          | ''
            query     | TOPIC            | _sluice_sql_a_state   | READ WRITE CREATE DELETE DESCRIBE
            query     | GROUP            | _sluice_sql_a_        | READ DELETE DESCRIBE
            query     | TRANSACTIONAL_ID | _sluice_sql_a_-1      | WRITE DESCRIBE
            query     | TOPIC            | _sluice_sql_a-1_state | ''
            query     | TOPIC            | __sluice_sql          | ''
            query     | TOPIC            | orders                | READ DESCRIBE
            query     | TOPIC            | prices                | ''
            query     | TOPIC            | __connect_offsets     | ''
            query     | GROUP            | connect-a             | ''
            query     | TRANSACTIONAL_ID | sluice-connect-a-0    | ''
            session   | TOPIC            | orders                | READ DESCRIBE
            session   | TOPIC            | _sluice_sql_session_x | ''
            connector | TOPIC            | _sluice_sql_a_state   | ''
            ann       | TOPIC            | _sluice_sql_a_state   | ''
            wildcard  | TOPIC            | _sluice_sql_a_state   | ''
            wildcard  | GROUP            | _sluice_sql_a_        | ''
            wildcard  | TRANSACTIONAL_ID | _sluice_sql_a_-1      | ''
            wildcard  | TOPIC            | __sluice_sql          | ''
            root      | TOPIC            | _sluice_sql_a_state   | READ WRITE CREATE DELETE DESCRIBE
            root      | GROUP            | _sluice_sql_a_        | DESCRIBE
            root      | TOPIC            | __sluice_sql          | CREATE DELETE DESCRIBE
            """)
    void eachClientHasItsOwnRights(String who, ResourceType type, String name, String expected) {
        claim(SQL);
        claim(CONNECT);
        node.add(Acl.allow(ANN, Operation.READ, Resource.topic("orders")));

        int operations = access(who).operations(new Resource(type, name));

        assertThat(Stream.of(Operation.READ, Operation.WRITE, Operation.CREATE, Operation.DELETE, Operation.DESCRIBE)
                        .filter(operation -> operation.isIn(operations))
                        .map(Operation::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void onlyTheQueriesOfItsUserReadAProcessingLog() {
        claim(SQL);
        Resource own = EngineResources.processingLog(ANN);
        Resource other = EngineResources.processingLog(Principal.user("bob"));

        for (String who : List.of("query", "session")) {
            assertThat(Stream.of(Operation.READ, Operation.WRITE, Operation.DELETE)
                            .filter(operation -> access(who).allows(operation, own)))
                    .containsExactly(Operation.READ);
            assertThat(access(who).operations(other)).isZero();
        }
        assertThat(List.of("ann", "connector", "wildcard", "engine"))
                .noneMatch(who -> access(who).allows(Operation.READ, own));
    }

    @Test
    void theClaimEndsEarlierDecisionsAndRightsOnTheCluster() {
        Access client = access("wildcard");
        Object version = client.version();
        assertThat(client.checkOrCluster("test", Operation.CREATE, STATE)).isTrue();

        claim(SQL);

        assertThat(client.version()).isNotEqualTo(version);
        assertThat(client.checkOrCluster("test", Operation.CREATE, STATE)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.7", "2001:db8::7"})
    void aQueryComesFromWhereItsUserWas(String host) throws Exception {
        Resource orders = Resource.topic("orders");
        Acl anywhere = Acl.allow(ANN, Operation.READ, orders);
        node.add(anywhere);
        InetAddress denied = InetAddress.getByName(host);

        node.add(new Acl(anywhere.pattern(), ANN, denied.getHostAddress(), Operation.READ, Permission.DENY));

        assertThat(query(denied, "a").allows(Operation.READ, orders)).isFalse();
        assertThat(query(InetAddress.getByName("0.0.0.0"), "a").allows(Operation.READ, orders))
                .isFalse();
        assertThat(query(null, "a").allows(Operation.READ, orders)).isFalse();
        assertThat(query(PEER.address(), "a").allows(Operation.READ, orders)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sql",
                "connect",
                "connect.stored.YW5u.YQ",
                "sql.",
                "sql.stored.YW5u.",
                "sql.stored.YW5u..a_b",
                "sql.stored.Y..a",
                "sql.stored.Ym9i..a"
            })
    void theKeyOfTheProcessSignsOnlyQueriesOfExistingUsers(String name) {
        assertThat(logIn("sql.stored.YW5u..a")).map(Identity::principal).contains(ANN);
        assertThat(logIn(name)).isEmpty();
    }
}
