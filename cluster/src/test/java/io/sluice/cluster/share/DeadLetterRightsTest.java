/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.share;

import static io.sluice.testing.Stubs.stub;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.cluster.Node;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.security.AuditLog;
import io.sluice.cluster.security.Identity;
import io.sluice.cluster.security.Principal;
import io.sluice.cluster.security.Session;
import io.sluice.cluster.security.acl.Access;
import io.sluice.cluster.security.acl.Acl;
import io.sluice.cluster.security.acl.Authorizer;
import io.sluice.cluster.security.acl.Operation;
import io.sluice.cluster.security.acl.Permission;
import io.sluice.cluster.security.acl.Resource;
import io.sluice.cluster.security.acl.ResourcePattern;
import io.sluice.log.ErrorCode;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Copies in dead letters must not show a client records that it may not read. */
class DeadLetterRightsTest {
    private static final Principal ANN = Principal.user("ann");

    private ClusterImage image = ClusterImage.EMPTY;

    private void replay(MetadataRecord record) {
        image = image.with(List.of(record), image.offset() + 1);
    }

    private void createTopic(String name, boolean internal) {
        replay(new MetadataRecord.TopicCreated(new UUID(1, 1), name, internal, List.of(), Map.of()));
    }

    private void setRead(Permission permission, String topic) {
        ResourcePattern pattern = ResourcePattern.literal(Resource.topic(topic));
        replay(new MetadataRecord.AclAdded(new Acl(pattern, ANN, "*", Operation.READ, permission)));
    }

    private ErrorCode enableCopies() {
        Access access = new Access(
                new Session(Identity.of(ANN), InetAddress.getLoopbackAddress(), "http"),
                new Authorizer(true, Set.of(), false, image.security()::acls),
                new AuditLog(new SimpleMeterRegistry(), InstantSource.system()));
        Node node = stub(Node.class, Map.of("metadata", image, "groupAccess", GroupAccess.NONE));
        return new DeadLetterRights(node, access, "test")
                .check("workers", Map.of("errors.deadletterqueue.copy.record.enable", "true"))
                .join()
                .error();
    }

    @Test
    void oneDeniedTopicForbidsCopiesForAGroupThatReadsNothingYet() {
        createTopic("salaries", false);
        setRead(Permission.ALLOW, "*");
        assertThat(enableCopies()).isEqualTo(ErrorCode.NONE);

        setRead(Permission.DENY, "salaries");

        assertThat(enableCopies()).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void nothingIsAllowedWhileTheTopicsOfTheGroupAreUnknown() {
        createTopic(GroupCoordinators.TOPIC, true);
        setRead(Permission.ALLOW, "*");

        assertThat(enableCopies()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }
}
