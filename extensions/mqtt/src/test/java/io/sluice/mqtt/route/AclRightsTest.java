/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourcePattern;
import io.sluice.security.acl.ResourceType;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AclRightsTest {
    private static final Routes ROUTES = Routes.parse("factory/#=factory");

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private AclIndex acls = AclIndex.EMPTY;

    /** Each word is an ACL for everyone. One that begins with ! is a DENY, and one that ends in ~ is a prefix. */
    private void given(Operation operation, String words) {
        acls = AclIndex.of(Stream.of(words.split(" "))
                .map(word -> {
                    Resource topic = Resource.topic(word.replaceAll("[!~]", ""));
                    return new Acl(
                            word.endsWith("~") ? ResourcePattern.prefixed(topic) : ResourcePattern.literal(topic),
                            Acl.EVERYONE,
                            "*",
                            operation,
                            word.startsWith("!") ? Permission.DENY : Permission.ALLOW);
                })
                .toList());
    }

    private Access access(String user, boolean allowIfNoAcl) {
        return new Access(
                new Session(Principal.user(user), InetAddress.getLoopbackAddress(), "mqtt"),
                new Authorizer(true, Set.of(Principal.user("root")), allowIfNoAcl, () -> acls),
                new AuditLog(meters, InstantSource.system()));
    }

    private Rights rights(String user) {
        return new AclRights(access(user, false), () -> ROUTES);
    }

    @ParameterizedTest
    @CsvSource({
        "mqtt, 17, a, true",
        "mqtt, 17, factory/a, false",
        "*, 17, factory/a, true",
        "m~, 17, factory/a, false",
        "mqtt:~, 17, factory/a, true",
        "mqtt:a, 17, a, true",
        "mqtt:a, 17, a/b, false",
        "mqtt:a !mqtt, 17, a, false",
        "mqtt:a !*, 17, a, false",
        "mqtt !mqtt:a, 17, a, false",
        "mqtt !mqtt:a, 17, b, true",
        "!*, root, a, true",
        "mqtt:trucks/{user}/~, 17, trucks/17/a, true",
        "mqtt:trucks/{user}/~, 17, trucks/18/a, false",
        "mqtt:trucks/{user}/~, 17, trucks/{user}/a, false",
        "mqtt:trucks/{user}/~, 17/a, trucks/17/a/b, false",
        "mqtt:trucks/{user}~, 1, trucks/17/a, false",
        "mqtt:trucks/{user}~, 1, trucks/1/a, true",
        "mqtt:trucks/{user}~, 1, trucks/1, true",
        "mqtt:t{user}, 1, t1, false",
        "mqtt:a/{user}, a, a/a, true",
        "mqtt !mqtt:house/locks/#, 17, house/locks/front, false",
        "mqtt !mqtt:house/locks/#, 17, house/locks, false",
        "mqtt !mqtt:house/locks/#, 17, house/lockers, true",
        "mqtt:house/+/light, 17, house/hall/light, true",
        "mqtt:house/+/light, 17, house/hall/light/a, false",
        "mqtt:house/+/light, 17, house/hall, false",
        "mqtt:+/{user}/#, 17, trucks/18/a, false",
        "mqtt !mqtt:{user}/secret, 17, 17/secret, false"
    })
    void anAllowOfEitherKindPermitsAndADenyForbids(String words, String user, String topic, boolean allowed) {
        given(Operation.ALL, words);

        Rights rights = rights(user);

        assertThat(rights.mayPublish(topic)).isEqualTo(allowed);
        assertThat(rights.mayReceive(topic)).isEqualTo(allowed);
        assertThat(rights.maySubscribe(new TopicFilter(topic))).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "factory, #, true",
        "factory, a/#, false",
        "mqtt !mqtt:secret/~, secret/#, false",
        "mqtt !mqtt:secret/~, +/a, true",
        "mqtt:a/~ !mqtt, a/#, false",
        "mqtt:a/b, +/b, true",
        "mqtt !mqtt:a/#, a/+/c, false",
        "mqtt !mqtt:a/+, a/#, true",
        "mqtt:a/+/c, +/b/#, true",
        "mqtt:a/#, +, true",
        "mqtt:a/#, b/#, false",
        "mqtt:a/b, +/c, false",
        "mqtt:$app/~, #, false",
        "mqtt:tr~, trucks/+, true",
        "mqtt:trucks/{user}/~, trucks/+/commands, true",
        "mqtt:trucks/{user}/~, trucks/17/#, true",
        "mqtt:trucks/{user}/~, trucks/18/#, false",
        "mqtt:trucks/{user}/~, trucks/+, false"
    })
    void aFilterIsRefusedIfItCanDeliverNothing(String words, String filter, boolean allowed) {
        given(Operation.READ, words);

        assertThat(rights("17").maySubscribe(new TopicFilter(filter))).isEqualTo(allowed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"!mqtt:a/#~", "!mqtt:a/+/~", "!mqtt:a#", "!mqtt:#/a", "mqtt:t{user}"})
    void aNewAclThatCanMatchNothingIsRefused(String word) {
        given(Operation.ALL, word);

        assertThatIllegalArgumentException()
                .isThrownBy(acls.all().iterator().next()::checked)
                .withMessageContaining("MQTT topic");
    }

    @Test
    void aRightOnMqttTopicsOpensNothingElse() {
        given(Operation.WRITE, "mqtt:~");

        Access access = access("17", false);

        assertThat(access.allowsAny(Operation.WRITE, ResourceType.TOPIC)).isFalse();
        assertThat(access.allows(Operation.WRITE, Resource.topic("mqtt"))).isFalse();
        assertThat(rights("17").maySubscribe(new TopicFilter("#"))).isFalse();
    }

    @Test
    void onlyARoutedTopicWithoutAclsIsOpenToEveryone() {
        given(Operation.DESCRIBE, "factory");

        Rights rights = new AclRights(access("17", true), () -> ROUTES);

        assertThat(rights.mayPublish("a")).isTrue();
        assertThat(rights.mayPublish("factory/a")).isFalse();
    }

    @Test
    void aRevokedRightEndsAtOnceAndOnlyRequestsAreAudited() {
        // Given
        given(Operation.ALL, "mqtt");
        Rights rights = rights("17");
        assertThat(rights.mayReceive("a")).isTrue();

        // When
        acls = AclIndex.EMPTY;

        // Then
        assertThat(rights.mayReceive("a")).isFalse();
        assertThat(rights.mayPublish("a")).isFalse();
        assertThat(meters.get("sluice.authorization.denied").counter().count()).isEqualTo(1);
    }
}
