/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.cluster.metadata.MetadataRecord.SecurityRecord;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.image.SecurityImage;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.Logouts;
import io.sluice.security.user.Revocations;
import io.sluice.security.user.ScramCredential;
import io.sluice.settings.value.Principal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts between a {@link SecurityImage} and its records. */
final class SecurityRecords {
    private SecurityRecords() {}

    /** The image after more records. Each part is rebuilt at most once, and unchanged parts are shared. */
    static SecurityImage replay(SecurityImage base, List<SecurityRecord> records) {
        if (records.isEmpty()) {
            return base;
        }
        Map<Acl, Boolean> acls = new LinkedHashMap<>();
        Map<String, List<ScramCredential>> users = new HashMap<>();
        List<QuotaChange> quotas = new ArrayList<>();
        Map<Principal, Logouts> logouts = new HashMap<>();
        Optional<ClusterSecret> secret = base.secret();
        Revocations revocations = base.revocations();
        for (SecurityRecord record : records) {
            if (record instanceof MetadataRecord.AclAdded added) {
                acls.put(added.acl(), true);
            } else if (record instanceof MetadataRecord.AclRemoved removed) {
                acls.put(removed.acl(), false);
            } else if (record instanceof MetadataRecord.UserSet set) {
                users.put(set.user(), set.credentials());
            } else if (record instanceof MetadataRecord.ClientQuotaSet set) {
                quotas.add(set.change());
            } else if (record instanceof MetadataRecord.ClusterSecretSet set) {
                secret = Optional.of(set.secret());
            } else if (record instanceof MetadataRecord.LogoutsSet set) {
                logouts.put(set.principal(), set.logouts());
            } else if (record instanceof MetadataRecord.SubjectRevoked revoked) {
                revocations = revocations.with(revoked.revocation());
            } else if (record instanceof MetadataRecord.RevocationsExpired expired) {
                revocations = revocations.expiredUpTo(expired.sequence());
            }
        }
        return new SecurityImage(
                acls.isEmpty() ? base.acls() : changed(base.acls(), acls),
                users.isEmpty() ? base.users() : base.users().with(users),
                quotas.isEmpty() ? base.quotas() : base.quotas().with(quotas),
                secret,
                logouts.isEmpty() ? base.logouts() : changed(base.logouts(), logouts),
                revocations);
    }

    private static Map<Principal, Logouts> changed(Map<Principal, Logouts> base, Map<Principal, Logouts> set) {
        Map<Principal, Logouts> all = new HashMap<>(base);
        all.putAll(set);
        all.values().removeIf(Logouts.NONE::equals);
        return Map.copyOf(all);
    }

    private static AclIndex changed(AclIndex base, Map<Acl, Boolean> present) {
        return AclIndex.of(Stream.concat(base.all().stream(), present.keySet().stream())
                .distinct()
                .filter(acl -> present.getOrDefault(acl, true))
                .toList());
    }

    /** The records that lead from the empty image to this one. */
    static List<SecurityRecord> of(SecurityImage image) {
        List<SecurityRecord> records = new ArrayList<>();
        image.secret().ifPresent(secret -> records.add(new MetadataRecord.ClusterSecretSet(secret)));
        image.users().names().stream()
                .sorted()
                .forEach(user -> records.add(
                        new MetadataRecord.UserSet(user, image.users().credentials(user))));
        if (image.users().names().isEmpty() && !image.users().isUnused()) {
            // A snapshot must remember that users were deleted, or the first users would be created again.
            records.add(new MetadataRecord.UserSet("", List.of()));
        }
        image.acls().all().forEach(acl -> records.add(new MetadataRecord.AclAdded(acl)));
        image.quotas().all().forEach(quota -> records.add(new MetadataRecord.ClientQuotaSet(quota)));
        image.logouts().keySet().stream()
                .sorted(Comparator.comparing(Principal::toString))
                .forEach(principal -> records.add(new MetadataRecord.LogoutsSet(principal, image.logouts(principal))));
        if (image.revocations().expired() > 0) {
            records.add(
                    new MetadataRecord.RevocationsExpired(image.revocations().expired()));
        }
        image.revocations()
                .oldestFirst()
                .forEach(one ->
                        records.add(new MetadataRecord.SubjectRevoked(one.subject(), one.sequence(), one.atMs())));
        return records;
    }
}
