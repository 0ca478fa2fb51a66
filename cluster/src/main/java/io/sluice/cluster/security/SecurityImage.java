/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.security;

import io.sluice.cluster.quota.QuotaRules;
import io.sluice.cluster.security.acl.AclIndex;
import java.util.Map;
import java.util.Optional;

/**
 * The part of the metadata that concerns security. Metadata images share one instance until something in it changes, so
 * a cache only has to compare references.
 *
 * @param secret empty until the node has read the metadata
 */
public record SecurityImage(
        AclIndex acls,
        Users users,
        QuotaRules quotas,
        Optional<ClusterSecret> secret,
        Map<Principal, Logouts> logouts,
        Revocations revocations) {
    public static final SecurityImage EMPTY = new SecurityImage(
            AclIndex.EMPTY, Users.EMPTY, QuotaRules.EMPTY, Optional.empty(), Map.of(), Revocations.NONE);

    public Logouts logouts(Principal principal) {
        return logouts.getOrDefault(principal, Logouts.NONE);
    }
}
