/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class AclsTest {
    private static final AclBinding READ = acl("ann", "ALLOW READ TOPIC LITERAL orders");
    private static final AclBinding WRITE = acl("bob", "ALLOW WRITE TOPIC LITERAL orders");
    private static final AclBinding ALL = acl("bob", "ALLOW ALL TOPIC PREFIXED ord");
    private static final AclBinding DENY = acl("eve", "DENY WRITE TOPIC LITERAL *");
    private static final AclBinding TRANSACTIONS = acl("bob", "ALLOW WRITE TRANSACTIONAL_ID LITERAL shop");
    private static final AclBinding LATER = acl("*", "ALLOW WRITE TOPIC LITERAL payments");
    private static final AclBinding FUTURE = acl("bob", "ALLOW WRITE TOPIC PREFIXED new-");
    private static final List<AclBinding> SOURCE = List.of(READ, WRITE, ALL, DENY, TRANSACTIONS, LATER, FUTURE);

    @Test
    void nobodyMayWriteToATopicWhileItIsCopied() {
        assertThat(new Acls(SOURCE, Set.of(READ)).whileCopying()).containsExactly(DENY, TRANSACTIONS);
    }

    @Test
    void finishAllowsWritingExceptToTopicsThatMoveLater() {
        Acls acls = new Acls(SOURCE, Set.of(READ, DENY));

        assertThat(acls.atFinish(Set.of("orders"), Set.of("orders", "payments")))
                .containsExactly(WRITE, ALL, TRANSACTIONS, FUTURE);
    }

    @Test
    void onlyUsersWhoAreAllowedSomethingNeedAPassword() {
        assertThat(new Acls(SOURCE, Set.of()).missingUsers(Set.of("ann"))).containsExactly("bob");
    }

    @Test
    void anAclThatCanMatchNothingIsLeftOut() {
        AclBinding useless = acl("bob", "ALLOW READ TOPIC LITERAL pay*");

        Acls acls = new Acls(List.of(READ, useless), Set.of());

        assertThat(acls.missing()).containsExactly(READ);
        assertThat(acls.leftOut()).containsExactly(useless);
    }

    @Test
    void onlyQuotasThatDifferAreSet() {
        var ann = new ClientQuotaEntity(Map.of("user", "ann"));

        var changes = AccessCopy.changes(
                Map.of(ann, Map.of("producer_byte_rate", 1.0, "consumer_byte_rate", 2.0)),
                Map.of(ann, Map.of("producer_byte_rate", 1.0, "consumer_byte_rate", 3.0)));

        assertThat(changes).hasSize(1);
        assertThat(changes.get(0).ops()).containsExactly(new ClientQuotaAlteration.Op("consumer_byte_rate", 2.0));
    }

    static AclBinding acl(String user, String rule) {
        String[] words = rule.split(" ", -1);
        return new AclBinding(
                new ResourcePattern(ResourceType.valueOf(words[2]), words[4], PatternType.valueOf(words[3])),
                new AccessControlEntry(
                        "User:" + user, "*", AclOperation.valueOf(words[1]), AclPermissionType.valueOf(words[0])));
    }
}
