/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.Controller.AclsDeleted;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.Controller.UserChange;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclFilter;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.identity.Identity;
import io.sluice.security.image.SecurityImage;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.user.Logouts;
import io.sluice.security.user.Revocation;
import io.sluice.security.user.Revocations;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.Users;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decides on changes of users, ACLs, quotas, sessions and revocations. */
final class SecurityChanges {
    /** Kafka's limit for one request. */
    static final int DELETIONS_MAX = 10_000;

    /** A logout removes the expired logouts of this many principals at most, so that its batch stays small. */
    private static final int EXPIRED_MAX = 100;

    private SecurityChanges() {}

    static Decision<?> decide(MetadataImage image, ControllerRequest.SecurityRequest<?> request) {
        SecurityImage security = image.security();
        if (request instanceof ControllerRequest.CreateAcls create) {
            return createAcls(security.acls(), create.acls());
        } else if (request instanceof ControllerRequest.DeleteAcls delete) {
            return deleteAcls(security.acls(), delete);
        } else if (request instanceof ControllerRequest.AlterUsers alter) {
            return alterUsers(security.users(), alter.changes());
        } else if (request instanceof ControllerRequest.LogOut logOut) {
            return logOut(security, logOut.session(), logOut.nowMs());
        } else if (request instanceof ControllerRequest.Revoke revoke) {
            return revoke(security.revocations(), revoke);
        }
        List<QuotaChange> quotas = ((ControllerRequest.AlterQuotas) request).changes();
        return new Decision<>(
                quotas.stream()
                        .<MetadataRecord>map(MetadataRecord.ClientQuotaSet::new)
                        .toList(),
                Outcome.DONE);
    }

    private static Decision<Outcome> logOut(SecurityImage security, Identity session, long nowMs) {
        List<MetadataRecord> records = new ArrayList<>();
        security.logouts().entrySet().stream()
                .filter(entry -> entry.getValue().expiresAtMs() <= nowMs)
                .limit(EXPIRED_MAX)
                .forEach(entry -> records.add(new MetadataRecord.LogoutsSet(entry.getKey(), Logouts.NONE)));
        Logouts earlier = security.logouts(session.principal());
        Logouts kept = earlier.expiresAtMs() <= nowMs ? Logouts.NONE : earlier;
        records.add(new MetadataRecord.LogoutsSet(
                session.principal(), kept.with(session.sessionId(), session.expiresAtMs())));
        return new Decision<>(records, Outcome.DONE);
    }

    private static Decision<Outcome> revoke(Revocations before, ControllerRequest.Revoke request) {
        Revocations kept = before.expiredUpTo(lastExpired(before, request));
        // A restore takes the sequence back. The time lifts it above the stamps of grants from after the backup.
        long sequence = Math.max(before.stamp() + 1, request.nowMs());
        var revoked = new MetadataRecord.SubjectRevoked(request.subject(), sequence, request.nowMs());
        int own = kept.countOf(request.subject().issuer());
        // Any user can revoke its subjects, so one alone must not be able to take all the room.
        if (kept.with(revoked.revocation()).size() > kept.size() && own >= request.max() - kept.size()) {
            return Decision.nothing(request.refused(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "The subject is not revoked. Its issuer has " + own + " revocations, and may use only half of what"
                            + " other issuers leave of " + request.max() + " (" + Revocations.MAX_SETTING
                            + "). Retry when older ones have expired, or lower sluice.grants.lifetime.max.ms."));
        }
        return new Decision<>(
                kept.expired() == before.expired()
                        ? List.of(revoked)
                        : List.of(new MetadataRecord.RevocationsExpired(kept.expired()), revoked),
                Outcome.DONE);
    }

    private static long lastExpired(Revocations revocations, ControllerRequest.Revoke request) {
        long last = revocations.expired();
        for (Revocation revoked : revocations.oldestFirst()) {
            // One from a clock that was far ahead must not keep all later ones.
            if (Math.abs(request.nowMs() - revoked.atMs()) <= request.lifetimeMs()) {
                break;
            }
            last = revoked.sequence();
        }
        return last;
    }

    private static Decision<Outcome> createAcls(AclIndex existing, List<Acl> acls) {
        return new Decision<>(
                acls.stream()
                        .distinct()
                        .filter(acl -> !existing.all().contains(acl))
                        .<MetadataRecord>map(MetadataRecord.AclAdded::new)
                        .toList(),
                Outcome.DONE);
    }

    private static Decision<AclsDeleted> deleteAcls(AclIndex existing, ControllerRequest.DeleteAcls request) {
        List<List<Acl>> byFilter = new ArrayList<>();
        int count = 0;
        for (AclFilter filter : request.filters()) {
            List<Acl> matching = existing.all().stream().filter(filter::matches).toList();
            count += matching.size();
            if (count > DELETIONS_MAX) {
                return Decision.nothing(request.refused(
                        ErrorCode.INVALID_REQUEST,
                        "One request can delete at most " + DELETIONS_MAX + " ACLs. Use narrower filters."));
            }
            byFilter.add(matching);
        }
        return new Decision<>(
                byFilter.stream()
                        .flatMap(List::stream)
                        .distinct()
                        .<MetadataRecord>map(MetadataRecord.AclRemoved::new)
                        .toList(),
                new AclsDeleted(Outcome.DONE, byFilter));
    }

    private static Decision<List<Outcome>> alterUsers(Users users, List<UserChange> changes) {
        Map<String, List<ScramCredential>> changed = new LinkedHashMap<>();
        List<Outcome> outcomes = new ArrayList<>();
        for (UserChange change : changes) {
            List<ScramCredential> credentials =
                    new ArrayList<>(changed.getOrDefault(change.user(), users.credentials(change.user())));
            boolean existed = credentials.removeIf(one -> one.mechanism() == change.mechanism());
            if (change.credential() != null) {
                credentials.add(change.credential());
            } else if (!existed) {
                outcomes.add(new Outcome(
                        ErrorCode.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist"));
                continue;
            }
            changed.put(change.user(), credentials);
            outcomes.add(Outcome.DONE);
        }
        List<MetadataRecord> records = new ArrayList<>();
        changed.forEach((user, credentials) -> records.add(new MetadataRecord.UserSet(user, credentials)));
        return new Decision<>(records, outcomes);
    }
}
