/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.engine;

import static io.sluice.security.TestSecurity.PEER;
import static io.sluice.security.engine.EngineResources.CONNECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.security.TestSecurity;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.user.ClusterSecret;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who a derived login is, how long it lasts, and what engines, connectors and other clients may use. */
class DerivedLoginsTest {
    private static final Principal ANN = Principal.user("ann");

    private final TestSecurity node = new TestSecurity(Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:root;Engine:connect"));
    private final DerivedLogins logins = node.security.derivedLogins();
    private final ClusterSecret secret = ClusterSecret.create(Secret::random);

    @BeforeEach
    void storeSecretAndUser() {
        node.setSecret(secret);

        node.setPassword("ann", "secret");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void createTopics(boolean internal) {
        CONNECT.topics().forEach(topic -> node.createTopic(topic, internal));
    }

    private void allowAll(Principal principal) {
        Stream.of(Resource.topic("*"), Resource.group("*"), Resource.transactionalId("*"))
                .forEach(all -> node.add(Acl.allow(principal, Operation.ALL, all)));
    }

    private Access access(String who) {
        Identity identity = switch (who) {
            case "engine" -> logins.ofEngine(CONNECT).identity();
            case "connector" -> logins.ofConnector(ANN, "a").identity();
            default -> Identity.of(Principal.user(who));
        };
        return node.security.access(new Session(identity, PEER.address(), PEER.listener()));
    }

    private Secret token(DerivedLogin login) {
        return Secret.of(logins.authorization(login).substring("Bearer ".length()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            engine    | TOPIC            | __connect_configs              | READ WRITE DESCRIBE
            engine    | GROUP            | sluice-connect                 | READ DESCRIBE
            engine    | TRANSACTIONAL_ID | connect-cluster-sluice-connect | WRITE DESCRIBE
            engine    | TOPIC            | orders                         | ''
            engine    | CLUSTER          | kafka-cluster                  | ''
            connector | TOPIC            | __connect_offsets              | READ WRITE DESCRIBE
            connector | TOPIC            | __connect_configs              | ''
            connector | TOPIC            | orders                         | READ DESCRIBE
            connector | TOPIC            | prices                         | ''
            connector | GROUP            | connect-a                      | READ DELETE DESCRIBE
            connector | GROUP            | connect-ab                     | ''
            connector | GROUP            | sluice-connect                 | ''
            connector | TRANSACTIONAL_ID | sluice-connect-a-12            | WRITE DESCRIBE
            connector | TRANSACTIONAL_ID | sluice-connect-b-12            | ''
            connector | TRANSACTIONAL_ID | sluice-connect-a-b             | ''
            connector | CLUSTER          | kafka-cluster                  | ''
            connector | TRANSACTIONAL_ID | sluice-connect-a-1-0           | ''
            connector | TRANSACTIONAL_ID | sluice-connect-a-              | ''
            ann       | TOPIC            | __connect_offsets              | ''
            ann       | GROUP            | connect-a                      | ''
            connector | GROUP            | named                          | READ DESCRIBE
            ann       | GROUP            | named                          | DESCRIBE
            root      | GROUP            | named                          | DESCRIBE
            wildcard  | GROUP            | connect-a                      | DESCRIBE
            wildcard  | GROUP            | connect-outside                | READ DELETE DESCRIBE
            root      | GROUP            | connect-a                      | DESCRIBE
            root      | TOPIC            | connect-a                      | READ WRITE DELETE DESCRIBE
            wildcard  | TOPIC            | __connect_configs              | ''
            wildcard  | GROUP            | sluice-connect                 | DESCRIBE
            wildcard  | TRANSACTIONAL_ID | connect-cluster-sluice-connect | DESCRIBE
            root      | TOPIC            | __connect_configs              | DELETE DESCRIBE
            root      | GROUP            | sluice-connect                 | DESCRIBE
            """)
    void eachClientHasItsOwnRights(String who, ResourceType type, String name, String expected) {
        createTopics(true);
        node.security.reserve(group -> Set.of("connect-a", "named").contains(group) ? List.of("a") : List.of());
        node.add(Acl.allow(ANN, Operation.READ, Resource.group("named")));
        allowAll(Principal.user("wildcard"));
        allowAll(CONNECT.principal());
        node.add(Acl.allow(ANN, Operation.READ, Resource.topic("orders")));

        int operations = access(who).operations(new Resource(type, name));

        assertThat(Stream.of(Operation.READ, Operation.WRITE, Operation.DELETE, Operation.DESCRIBE)
                        .filter(operation -> operation.isIn(operations))
                        .map(Operation::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void namesThatAClientHadFirstStayItsOwn() {
        allowAll(Principal.user("bob"));

        createTopics(false);

        for (Resource resource : List.of(Resource.topic("__connect_offsets"), Resource.group(CONNECT.group()))) {
            assertThat(access("bob").allows(Operation.READ, resource)).isTrue();
            assertThat(access("engine").allows(Operation.READ, resource)).isFalse();
            assertThat(access("connector").allows(Operation.READ, resource)).isFalse();
        }
    }

    @Test
    void aCachedDecisionDoesNotOutliveTheClaim() {
        allowAll(ANN);
        Access ann = access("ann");
        Resource configs = Resource.topic("__connect_configs");
        assertThat(ann.allows(Operation.READ, configs)).isTrue();

        createTopics(true);

        assertThat(ann.allows(Operation.READ, configs)).isFalse();
        assertThat(ann.denial(Operation.READ, configs)).contains("belongs to Engine:connect");
    }

    @Test
    void anyTextSurvivesInAName() {
        DerivedLogin login = logins.ofConnector(Principal.user("CN=ä.\"b\",O=\\"), "${x}. =");

        assertThat(login.name()).matches("[\\w.-]+");
        assertThat(DerivedLogin.named(login.name())).contains(login);
    }

    @Test
    void aTokenIsValidOnlyForItsOwnName() {
        String token = token(logins.ofConnector(ANN, "a")).text();
        String ofEngine = token.substring(0, token.indexOf(".connect.")) + ".connect";

        assertThat(node.security.checkDerivedToken(Secret.of(token), PEER).map(Identity::principal))
                .contains(ANN);
        assertThat(node.security.checkDerivedToken(Secret.of(ofEngine), PEER)).isEmpty();
        assertThat(node.security.checkDerivedToken(Secret.of("sluice."), PEER)).isEmpty();
    }

    @Test
    void deletingTheUserEndsTheLoginAndNoNewOneWorks() {
        Secret before = token(logins.ofConnector(ANN, "a"));

        node.setUser("ann", List.of());

        assertThat(logins.knows(ANN)).isFalse();
        assertThat(node.security.checkDerivedToken(before, PEER)).isEmpty();
        assertThat(node.security.checkDerivedToken(token(logins.ofConnector(ANN, "a")), PEER))
                .isEmpty();
    }

    @Test
    void rotationsChangeNothingThatMayBeStored() {
        DerivedLogin login = logins.ofConnector(ANN, "a");
        List<Object> before = List.of(logins.credentials(login), token(login), node.security.permanentKey("a"));

        node.setSecret(secret.rotated(Secret.random()).rotated(Secret.random()));

        assertThat(List.of(logins.credentials(login), token(login), node.security.permanentKey("a")))
                .isEqualTo(before);
        assertThat(node.security.permanentKey("b")).isNotEqualTo(node.security.permanentKey("a"));
    }

    @Test
    void aPrincipalOfAnotherTypeDoesNotGetTheLoginOfTheUserWithItsName() {
        node.setPassword("connect", "secret");

        assertThat(logins.knows(CONNECT.principal())).isFalse();
        assertThatThrownBy(() -> logins.ofConnector(CONNECT.principal(), "a")).hasMessageContaining("is not a user");
    }

    @Test
    void deletingTheUserEndsTheSessionOfItsConnector() {
        Identity identity = logins.ofConnector(ANN, "a").identity();
        assertThat(node.security.isCurrent(identity)).isTrue();

        node.setUser("ann", List.of());

        assertThat(node.security.isCurrent(identity)).isFalse();
    }
}
