/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import io.sluice.security.identity.SubjectId;
import java.util.Comparator;
import scala.Option;
import scala.collection.immutable.HashMap;
import scala.collection.immutable.TreeMap;
import scala.jdk.javaapi.CollectionConverters;
import scala.math.Ordering;

/**
 * The revoked subjects of grants. Revocations have rising sequence numbers. A grant carries the {@linkplain #stamp latest}
 * at the time of its issue, and a revocation ends the grants of its subject that carry a lower one.
 *
 * <p>A revocation that has expired ends the earlier grants of <em>all</em> subjects. Normally these have expired too. So
 * neither a wrong clock nor a changed lifetime makes a revoked grant valid again.
 *
 * <p>Immutable. Scala's maps share their structure, so a change does not copy all entries.
 */
public final class Revocations {
    public static final String MAX_SETTING = "sluice.grants.revocations.max";

    public static final Revocations NONE = new Revocations(
            new HashMap<>(),
            new TreeMap<>(Ordering.comparatorToOrdering(Comparator.<Long>naturalOrder())),
            new HashMap<>(),
            0);

    private final HashMap<SubjectId, Revocation> bySubject;
    private final TreeMap<Long, Revocation> bySequence;
    private final HashMap<Long, Integer> countByIssuer;
    private final long expired;

    private Revocations(
            HashMap<SubjectId, Revocation> bySubject,
            TreeMap<Long, Revocation> bySequence,
            HashMap<Long, Integer> countByIssuer,
            long expired) {
        this.bySubject = bySubject;
        this.bySequence = bySequence;
        this.countByIssuer = countByIssuer;
        this.expired = expired;
    }

    /** The sequence number of the latest revocation, or 0. */
    public long stamp() {
        return bySequence.isEmpty() ? expired : bySequence.lastKey();
    }

    /** The sequence number of the latest revocation that has expired, or 0. */
    public long expired() {
        return expired;
    }

    public boolean ends(SubjectId subject, long stamp) {
        Option<Revocation> revoked = bySubject.get(subject);
        return stamp < (revoked.isEmpty() ? expired : revoked.get().sequence());
    }

    public int size() {
        return bySubject.size();
    }

    /** @param issuer see {@link SubjectId} */
    public int countOf(long issuer) {
        return countByIssuer.contains(issuer) ? countByIssuer.apply(issuer) : 0;
    }

    public Iterable<Revocation> oldestFirst() {
        return () -> CollectionConverters.asJava(bySequence.valuesIterator());
    }

    /** Replaces an earlier revocation of the same subject. */
    public Revocations with(Revocation revoked) {
        Option<Revocation> earlier = bySubject.get(revoked.subject());
        if (earlier.isDefined()) {
            return without(earlier.get()).with(revoked);
        }
        return new Revocations(
                bySubject.updated(revoked.subject(), revoked),
                bySequence.updated(revoked.sequence(), revoked),
                counted(revoked, 1),
                expired);
    }

    public Revocations expiredUpTo(long sequence) {
        Revocations rest = new Revocations(bySubject, bySequence, countByIssuer, sequence);
        for (Revocation revoked : oldestFirst()) {
            if (revoked.sequence() > sequence) {
                break;
            }
            rest = rest.without(revoked);
        }
        return rest;
    }

    private Revocations without(Revocation revoked) {
        return new Revocations(
                bySubject.removed(revoked.subject()),
                bySequence.removed(revoked.sequence()),
                counted(revoked, -1),
                expired);
    }

    private HashMap<Long, Integer> counted(Revocation revoked, int change) {
        long issuer = revoked.subject().issuer();
        int count = countOf(issuer) + change;
        return count == 0 ? countByIssuer.removed(issuer) : countByIssuer.updated(issuer, count);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Revocations that && expired == that.expired && bySubject.equals(that.bySubject);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(stamp());
    }
}
