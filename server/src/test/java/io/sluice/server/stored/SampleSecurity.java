/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** A user with an ACL and a quota, for a stored data set. */
final class SampleSecurity {
    static final String PASSWORD = "sample-password";
    static final ClientQuotaEntity ANN = new ClientQuotaEntity(Map.of("user", "ann"));
    static final AclBinding ACL = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "cod", PatternType.PREFIXED),
            new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));

    private SampleSecurity() {}

    static void create(Admin admin) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), PASSWORD)))
                .all()
                .get();
        admin.createAcls(List.of(ACL)).all().get();
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        ANN, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)))))
                .all()
                .get();
    }
}
