/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.image;

import io.sluice.security.acl.AclIndex;
import io.sluice.security.quota.QuotaRules;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.Logouts;
import io.sluice.security.user.Revocations;
import io.sluice.security.user.Users;
import io.sluice.settings.value.Principal;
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
