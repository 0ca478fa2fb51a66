/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static io.sluice.cluster.metadata.SecuritySamples.NO_WRITE;
import static io.sluice.cluster.metadata.SecuritySamples.QUOTA;
import static io.sluice.cluster.metadata.SecuritySamples.READ;
import static io.sluice.cluster.metadata.SecuritySamples.SHA_256;
import static io.sluice.cluster.metadata.SecuritySamples.SHA_512;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.Controller.UserChange;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclFilter;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.Identity;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.Logouts;
import io.sluice.security.user.ScramMechanism;
import io.sluice.security.user.Users;
import io.sluice.settings.value.Principal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Changes of users, ACLs, quotas and sessions. Every request and answer goes through its codec, and every image through a snapshot. */
class SecurityChangesTest {
    private ControllerCore core;
    private ClusterImage image = ClusterImage.EMPTY;

    private void startController() {
        startController(Users.EMPTY.with(Map.of("admin", List.of(SHA_256))));
    }

    private void startController(Users firstUsers) {
        core = new ControllerCore(
                new ControllerCoreTest.Rules(),
                new PartitionLimits(10, 100, 0),
                UUID::randomUUID,
                MetadataLevels.KNOWN,
                firstUsers);
        run(new ControllerRequest.Bootstrap("c", 8, List.of(1)));
    }

    private <R> R run(ControllerRequest<R> request) {
        assertThat(ControllerCodec.decode(ControllerCodec.encode(request))).isEqualTo(request);
        Decision<R> decision = core.decide(image, request, Set.of(1));
        image = ClusterImage.EMPTY.with(image.with(decision.records(), 1).records(), 1);
        return ControllerCodec.decodeAnswer(request, ControllerCodec.encodeAnswer(request, decision.answer()));
    }

    private ErrorCode set(ResourceType type, String name, String key, String value) {
        var change = new Controller.ConfigChange(
                type, name, false, List.of(new Controller.ConfigOp(key, Controller.Operation.SET, value)));
        return run(new ControllerRequest.AlterConfigs(List.of(change), false))
                .get(0)
                .error();
    }

    private static List<Acl> acls(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Acl.allow(Principal.user("u" + i), READ.operation(), Resource.topic("t")))
                .toList();
    }

    @Test
    void aNewClusterHasItsFirstUsersAndKafkasPlacement() {
        startController();
        assertThat(image.security().users().credentials("admin")).containsExactly(SHA_256);
        assertThat(image.security().secret()).isPresent();
        assertThat(image.placesGroupsLikeKafka()).isTrue();
    }

    private ErrorCode logOut(String user, long session, long expiresAtMs, long nowMs) {
        Identity identity = Identity.of(Principal.user(user)).withExpiry(expiresAtMs);
        return run(new ControllerRequest.LogOut(identity.withSession(session), nowMs))
                .error();
    }

    @Test
    void logoutsAreKeptUntilTheirSessionsHaveExpired() {
        startController();
        logOut("ann", 1, 100, 0);
        logOut("bob", 3, 300, 0);
        logOut("bob", 2, 100, 0);
        logOut("eve", 4, 100, 0);

        logOut("eve", 5, 400, 200);

        assertThat(image.security().logouts())
                .isEqualTo(Map.of(
                        Principal.user("bob"), new Logouts(List.of(2L, 3L), 300),
                        Principal.user("eve"), new Logouts(List.of(5L), 400)));
    }

    @Test
    void deletingAnAclLeavesTheOthersOfItsResource() {
        startController();
        run(new ControllerRequest.CreateAcls(List.of(READ, NO_WRITE, READ)));
        var deleted = run(new ControllerRequest.DeleteAcls(List.of(AclFilter.of(READ), AclFilter.of(READ))));
        assertThat(deleted.byFilter()).containsExactly(List.of(READ), List.of(READ));
        assertThat(image.security().acls().all()).containsExactly(NO_WRITE);
    }

    @Test
    void entriesBeyondTheLimitAreRefused() {
        startController();
        assertThat(run(new ControllerRequest.CreateAcls(acls(4))).message()).contains("sluice.metadata.entries.max");
        assertThat(image.security().acls().all()).isEmpty();
    }

    @Test
    void deletionsAreLimitedButWorkAboveTheLimitOfEntries() {
        startController();
        List<Acl> many = acls(SecurityChanges.DELETIONS_MAX + 1);
        image = image.with(many.stream().map(MetadataRecord.AclAdded::new).toList(), 1);
        assertThat(run(new ControllerRequest.DeleteAcls(List.of(AclFilter.ALL)))
                        .outcome()
                        .error())
                .isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(run(new ControllerRequest.DeleteAcls(List.of(AclFilter.of(many.get(0)))))
                        .outcome())
                .isEqualTo(Outcome.DONE);
    }

    @Test
    void eachChangeOfAUserHasItsOwnOutcome() {
        startController();
        var outcomes = run(new ControllerRequest.AlterUsers(List.of(
                UserChange.delete("admin", ScramMechanism.SHA_512),
                UserChange.set("a", SHA_512),
                UserChange.set("a", SHA_256))));
        assertThat(outcomes)
                .map(Outcome::error)
                .containsExactly(ErrorCode.RESOURCE_NOT_FOUND, ErrorCode.NONE, ErrorCode.NONE);
        assertThat(image.security().users().credentials("a")).containsExactly(SHA_256, SHA_512);
    }

    @Test
    void aClusterThatHasNeverHadAUserGetsTheFirstUsersAtARestart() {
        startController(Users.EMPTY);
        startController();
        assertThat(image.security().users().credentials("admin")).containsExactly(SHA_256);
    }

    @Test
    void aClusterWithAnotherUserGetsNoFirstUsers() {
        startController(Users.EMPTY);
        run(new ControllerRequest.AlterUsers(List.of(UserChange.set("ann", SHA_512))));
        startController();
        assertThat(image.security().users().names()).containsExactly("ann");
    }

    @Test
    void aDeletedUserLosesItsRightsButNotItsDenials() {
        startController();
        Acl denial = Acl.deny(Principal.user("ann"), Operation.WRITE, Resource.topic("t"));
        Acl ofAll = Acl.allow(Acl.EVERYONE, Operation.READ, Resource.topic("t"));
        run(new ControllerRequest.CreateAcls(
                List.of(denial, ofAll, Acl.allow(Principal.user("ann"), Operation.READ, Resource.topic("t")))));
        run(new ControllerRequest.AlterUsers(
                List.of(UserChange.set("ann", SHA_256), UserChange.set("ann", SHA_512), UserChange.set("*", SHA_256))));
        run(new ControllerRequest.AlterUsers(List.of(UserChange.delete("ann", ScramMechanism.SHA_512))));
        assertThat(image.security().acls().all()).hasSize(3);

        run(new ControllerRequest.AlterUsers(List.of(
                UserChange.delete("ann", ScramMechanism.SHA_256), UserChange.delete("*", ScramMechanism.SHA_256))));

        assertThat(image.security().acls().all()).containsExactlyInAnyOrder(denial, ofAll);
    }

    @Test
    void aDeletedUserLeavesNoResourceOpenToAll() {
        startController();
        Principal admin = Principal.user("admin");
        run(new ControllerRequest.CreateAcls(List.of(Acl.allow(admin, Operation.READ, Resource.topic("t")))));
        var deletion = new ControllerRequest.AlterUsers(List.of(UserChange.delete("admin", ScramMechanism.SHA_256)));

        Decision<?> decision = DeletedUsers.withoutRights(
                SecurityChanges.decide(image, deletion), image.security().acls(), true);

        assertThat(image.with(decision.records(), 2).security().acls().all())
                .containsExactly(Acl.deny(admin, Operation.READ, Resource.topic("t")));
    }

    @Test
    void aDeletedFirstUserDoesNotReturnAfterARestart() {
        startController();
        run(new ControllerRequest.AlterUsers(List.of(UserChange.delete("admin", ScramMechanism.SHA_256))));
        startController();
        assertThat(image.security().users().names()).isEmpty();
    }

    @Test
    void quotasAndGroupSettingsAreStoredAndSharedWithLaterImages() {
        startController();
        run(new ControllerRequest.AlterQuotas(List.of(QUOTA)));
        set(ResourceType.GROUP, "g", "k", "v");
        ClusterImage later = image.with(List.of(new MetadataRecord.ProducerIdsAllocated(1)), 2);
        assertThat(later.security()).isSameAs(image.security());
        assertThat(later.security().quotas().all()).containsExactly(QUOTA);
        assertThat(later.groupConfigs()).isSameAs(image.groupConfigs()).isEqualTo(Map.of("g", Map.of("k", "v")));
    }

    @Test
    void writingTheVersionBackToOneBrokerKeepsTheSecret() {
        startController();
        run(new ControllerRequest.RegisterBroker(1, "h", 9092, null, new UUID(0, 1)));
        set(ResourceType.BROKER, "", "sluice.security.secret.version", "1");
        ClusterSecret before = image.security().secret().orElseThrow();

        ErrorCode error = set(ResourceType.BROKER, "1", "sluice.security.secret.version", "1");

        assertThat(error).isEqualTo(ErrorCode.NONE);
        assertThat(image.security().secret()).contains(before);
    }

    @Test
    void aNewVersionRotatesTheSecretOnce() {
        startController();
        ClusterSecret before = image.security().secret().orElseThrow();
        set(ResourceType.BROKER, "", "sluice.security.secret.version", "1");
        set(ResourceType.BROKER, "", "other", "1");
        ClusterSecret after = image.security().secret().orElseThrow();
        assertThat(after).isNotEqualTo(before).isEqualTo(before.rotated(after.current()));
    }
}
