/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import static io.sluice.security.acl.Operation.CREATE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.READ;
import static io.sluice.security.acl.Operation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.access.Access;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessTest {
    private static final Principal ALICE = Principal.user("alice");
    private static final Principal ROOT = Principal.user("root");
    private static final Resource ORDERS = Resource.topic("orders");

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private AclIndex acls = AclIndex.EMPTY;

    private Access access(Principal principal, InetAddress address, boolean allowIfNoAcl) {
        return new Access(
                new Session(principal, address, "test"),
                new Authorizer(true, Set.of(ROOT), allowIfNoAcl, () -> acls),
                new AuditLog(meters, InstantSource.system()));
    }

    private Access alice(Acl... given) {
        acls = AclIndex.of(List.of(given));
        return access(ALICE, InetAddress.getLoopbackAddress(), false);
    }

    /** A name that ends in + is a prefix. */
    private static Acl write(String name, Permission permission) {
        Resource topic = Resource.topic(name.replace("+", ""));
        return new Acl(
                name.endsWith("+") ? ResourcePattern.prefixed(topic) : ResourcePattern.literal(topic),
                ALICE,
                "*",
                WRITE,
                permission);
    }

    @Test
    void denyingReadDoesNotDenyDescribe() {
        Access access = alice(Acl.allow(ALICE, READ, ORDERS), Acl.deny(ALICE, READ, ORDERS));

        assertThat(access.operations(ORDERS)).isEqualTo(1 << 8);
    }

    @Test
    void aSuperUserIsAboveEveryDenial() {
        alice(Acl.deny(Acl.EVERYONE, Operation.ALL, ORDERS));

        assertThat(access(ROOT, InetAddress.getLoopbackAddress(), false).check("test", READ, ORDERS))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ab, c, true",
        "ab, ab, false",
        "ab, a+, false",
        "ab, *, false",
        "ab+, ab, true",
        "ab+, abc+, true",
        "ab+, ab+, false",
        "ab+, a+, false",
        "*, a+, true",
        "*, *, false"
    })
    void writingToAnyTopicNeedsAPatternThatNoDenialCovers(String allowed, String denied, boolean expected) {
        Access access = alice(write(allowed, Permission.ALLOW), write(denied, Permission.DENY));

        assertThat(access.allowsAny(WRITE, ResourceType.TOPIC)).isEqualTo(expected);
        assertThat(access.allowsAny(READ, ResourceType.TOPIC)).isFalse();
    }

    @Test
    void onlyAWildcardClosesAllTopicsThatAreOpenByDefault() {
        Access bob = access(Principal.user("bob"), InetAddress.getLoopbackAddress(), true);
        alice(write("a+", Permission.ALLOW));
        assertThat(bob.allowsAny(WRITE, ResourceType.TOPIC)).isTrue();

        alice(write("*", Permission.ALLOW));

        assertThat(bob.allowsAny(WRITE, ResourceType.TOPIC)).isFalse();
    }

    @Test
    void anUnknownAddressCannotEscapeADenialForAHost() {
        alice(
                Acl.allow(ALICE, READ, ORDERS),
                new Acl(ResourcePattern.literal(ORDERS), ALICE, "10.0.0.1", READ, Permission.DENY),
                new Acl(ResourcePattern.literal(ORDERS), ALICE, "0.0.0.0/0", WRITE, Permission.ALLOW));

        assertThat(access(ALICE, null, false).operations(ORDERS)).isEqualTo(1 << 8);
    }

    @Test
    void namesWithTheSameHashDoNotShareADecision() {
        Access access = alice(write("Aa", Permission.ALLOW));

        assertThat(Stream.of("Aa", "BB", "Aa").map(name -> access.allows(WRITE, Resource.topic(name))))
                .containsExactly(true, false, true);
    }

    @Test
    void aCheckIsCountedButAFilterIsNot() {
        Access access = alice(Acl.allow(ALICE, CREATE, Resource.CLUSTER));

        assertThat(access.allows(CREATE, ORDERS)).isFalse();
        assertThat(access.checkOrCluster("test", CREATE, ORDERS)).isTrue();
        assertThat(access.check("test", CREATE, ORDERS)).isFalse();

        assertThat(meters.counter("sluice.authorization.denied", "operation", "CREATE")
                        .count())
                .isEqualTo(1);
    }

    @Test
    void theDecidingAclIsKnown() {
        Acl allow = write("orders", Permission.ALLOW);
        Acl deny = write("ord+", Permission.DENY);
        Session session = alice(allow, deny).session();

        Rights rights = acls.rights(session, ORDERS, false);

        assertThat(rights.decidedBy(WRITE)).contains(deny);
        assertThat(rights.decidedBy(DESCRIBE)).contains(allow);
        assertThat(rights.decidedBy(READ)).isEmpty();
    }
}
