/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.access.Access;
import io.sluice.security.access.DeadLetterSources;
import io.sluice.security.access.EngineRights;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourcePattern;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Dead letters must not show a client records that it may not read. */
class DeadLetterSourcesTest {
    private static final Principal ANN = Principal.user("ann");
    private static final UUID ID = new UUID(1, 1);
    private static final Resource LETTERS = Resource.topic("dlq.billing");

    private ClusterImage image = ClusterImage.EMPTY;
    private final Session session = new Session(Identity.of(ANN), InetAddress.getLoopbackAddress(), "http");
    private final Access access = new Access(
            session,
            new Authorizer(true, Set.of(), false, () -> image.security().acls()),
            new EngineRights(session.identity(), () -> image),
            new DeadLetterSources(() -> image),
            new AuditLog(new SimpleMeterRegistry(), InstantSource.system()));

    private void replay(MetadataRecord record) {
        image = image.with(List.of(record), image.offset() + 1);
    }

    private void setRead(Permission permission, Resource resource) {
        replay(new MetadataRecord.AclAdded(
                new Acl(ResourcePattern.literal(resource), ANN, "*", Operation.READ, permission)));
    }

    private void mark(Map<String, String> marks) {
        replay(new MetadataRecord.ConfigSet(Controller.ResourceType.TOPIC, ID.toString(), marks));
    }

    @BeforeEach
    void createTheTopicAndAllowOneSource() {
        replay(new MetadataRecord.TopicCreated(ID, LETTERS.name(), false, List.of(), Map.of()));
        setRead(Permission.ALLOW, Resource.topic("invoices"));
    }

    @Test
    void theReadersOfTheSourceReadATopicThatTheNodesHaveCreatedUnlessItIsDenied() {
        mark(Map.of(Marks.DEAD_LETTERS_OF, "invoices", Marks.DEAD_LETTERS_ONLY, "true"));

        assertThat(access.operations(LETTERS)).isEqualTo(Operation.READ.bit() | Operation.DESCRIBE.bit());
        setRead(Permission.DENY, LETTERS);
        assertThat(access.allows(Operation.READ, LETTERS)).isFalse();
    }

    @Test
    void aTopicThatAClientHasCreatedNeedsItsOwnAclToo() {
        mark(Map.of(Marks.DEAD_LETTERS_OF, "invoices"));

        assertThat(access.allows(Operation.READ, LETTERS)).isFalse();
    }

    @Test
    void aFurtherSourceEndsTheRightInEveryProtocol() {
        setRead(Permission.ALLOW, LETTERS);
        setRead(Permission.ALLOW, Resource.mqttTopic("failed"));
        mark(Map.of(Marks.DEAD_LETTERS_OF, "invoices"));
        assertThat(access.allows(Operation.READ, LETTERS)).isTrue();
        Object version = access.version();

        mark(Map.of(Marks.DEAD_LETTERS_OF, "invoices,salaries"));

        assertThat(access.version()).isNotEqualTo(version);
        assertThat(access.allows(Operation.READ, LETTERS)).isFalse();
        assertThat(access.allowsMqtt(Operation.READ, "failed", LETTERS.name())).isFalse();
        assertThat(access.denial(Operation.READ, LETTERS))
                .contains("dead letters")
                .doesNotContain("salaries");
    }
}
