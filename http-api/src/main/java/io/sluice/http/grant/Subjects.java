/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Subject;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.quota.QuotaType;
import io.sluice.security.user.Revocations;
import io.sluice.settings.value.Principal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Connects the subjects of grants with the cluster's revocations and this node's limits. A node has one. Thread-safe. */
public final class Subjects {
    public static final String LIFETIME_MAX = "sluice.grants.lifetime.max.ms";

    private static final String READ_RATE = "sluice.grants.subject.read.bytes.per.second";
    private static final String WRITE_RATE = "sluice.grants.subject.write.bytes.per.second";
    private static final String QUOTA_PERCENT = "sluice.grants.subject.quota.percent";

    /** A page that chose its client id could choose its quota. */
    private static final String CLIENT_ID = "http";

    private static final int CATCH_UP_TIMEOUT_MS = 2_000;

    /** Grants outlast a silent controller for as long as it takes to declare it dead, and this much for the next one. */
    private static final long ELECTION_MS = 3_000;

    private final Node node;
    private final SubjectUsage usage;
    private final ProducerNames producers;
    private final double readRate;
    private final double writeRate;
    private final double quotaShare;
    private final long memoryMax;
    private final ClusterContact contact;
    private final Counter unconfirmed;

    public Subjects(Node node, MeterRegistry meters, InstantSource clock) {
        this.node = node;
        this.usage = new SubjectUsage(limit -> node.settings().intValue(limit.setting()), meters, clock);
        this.producers = new ProducerNames(node.settings().intValue(ProducerNames.SETTING), meters, clock);
        this.readRate = node.settings().intValue(READ_RATE);
        this.writeRate = node.settings().intValue(WRITE_RATE);
        this.quotaShare = node.settings().intValue(QUOTA_PERCENT) / 100.0;
        this.memoryMax = node.settings().longValue(SubjectUsage.MEMORY_SETTING);
        this.contact = new ClusterContact(
                () -> node.controller()
                        .awaitChanges(CATCH_UP_TIMEOUT_MS)
                        .thenApply(outcome -> outcome.error() == ErrorCode.NONE),
                node.settings().intValue("sluice.cluster.heartbeat.pause.ms") + ELECTION_MS,
                clock);
        this.unconfirmed = meters.counter("sluice.grants.unconfirmed");
        Gauge.builder("sluice.grants.revocations", () -> revocations().size()).register(meters);
    }

    /**
     * The stamp of a new grant, which places it after the revocations that any node has confirmed. Without a controller it
     * may be too old. That can end a grant early, but never keeps one valid.
     */
    public CompletionStage<Long> stamp() {
        return contact.catchUp().thenApply(done -> revocations().stamp());
    }

    /** Whether this node would know of a revocation. The only voter makes them all itself. */
    public boolean isInContact() {
        return isOnlyVoter() || contact.isRecent();
    }

    private boolean isOnlyVoter() {
        List<Integer> voters = node.voters();
        return voters.size() == 1 && voters.getFirst() == node.id();
    }

    /** Completes when the node is in contact, or has failed to renew it. */
    public CompletionStage<Void> awaitContact() {
        return isInContact() ? CompletableFuture.completedFuture(null) : contact.catchUp();
    }

    /** @throws io.sluice.http.route.ProblemException that clients retry, unless the node is in contact */
    public void requireContact() {
        if (!isInContact()) {
            unconfirmed.increment();
            throw Problem.of(
                            ProblemKind.NOT_READY,
                            "The node has lost contact with the cluster, so it can't tell whether the grant was revoked. Retry, or use another node.")
                    .asException();
        }
    }

    /** Renews the contact in the background, because requests and streams check their grants again while they last. */
    public Cancellable keepContact(ActorSystem<?> system) {
        Duration interval = ClusterContact.REFRESH_INTERVAL;
        return system.scheduler()
                .scheduleWithFixedDelay(interval, interval, contact::refresh, system.executionContext());
    }

    public Subject of(Principal issuer, String name) {
        return new LocalSubject(issuer.quotaUser(), SubjectId.of(issuer, name));
    }

    private Revocations revocations() {
        return node.security().image().revocations();
    }

    private double configuredRate(QuotaType type) {
        return switch (type) {
            case FETCH -> readRate;
            case PRODUCE -> writeRate;
            default -> Double.POSITIVE_INFINITY;
        };
    }

    private final class LocalSubject implements Subject {
        private final String issuer;
        private final SubjectId id;

        LocalSubject(String issuer, SubjectId id) {
            this.issuer = issuer;
            this.id = id;
        }

        @Override
        public boolean isRevoked(long stamp) {
            return revocations().ends(id, stamp);
        }

        @Override
        public int charge(QuotaType type, long amount) {
            return Math.max(chargeOwn(type, amount), node.quotas().record(type, issuer, CLIENT_ID, amount));
        }

        private int chargeOwn(QuotaType type, long amount) {
            double rate = Math.min(configuredRate(type), shareOfQuota(type));
            return Double.isInfinite(rate) ? 0 : usage.charge(id, type, amount, rate);
        }

        private double shareOfQuota(QuotaType type) {
            return quotaShare * node.quotas().rate(type, issuer, CLIENT_ID);
        }

        @Override
        public void requireQuota(QuotaType type) {
            int ownMs = chargeOwn(type, 0);
            int pauseMs = Math.max(ownMs, node.quotas().pause(type, issuer, CLIENT_ID));
            if (pauseMs > 0) {
                String limit = ownMs > 0 ? ownLimit(type) : "The issuer's quota " + type.key();
                throw new Problem(
                                ProblemKind.OVER_QUOTA,
                                limit + " is exceeded: retry in " + pauseMs + " ms.",
                                Map.of(Problem.RETRY_AFTER_MS, pauseMs))
                        .asException();
            }
        }

        private String ownLimit(QuotaType type) {
            return shareOfQuota(type) < configuredRate(type)
                    ? "This subject's share of the quota " + type.key() + " (" + QUOTA_PERCENT + ")"
                    : "This subject's rate (" + (type == QuotaType.FETCH ? READ_RATE : WRITE_RATE) + ")";
        }

        @Override
        public void takeMemory(long bytes) {
            usage.addMemory(id, bytes, memoryMax);
        }

        @Override
        public void addMemory(long bytes) {
            usage.addMemory(id, bytes, Long.MAX_VALUE);
        }

        @Override
        public void useProducer(long producerId) {
            producers.use(id, producerId);
        }

        @Override
        public Runnable acquire(Limit limit) {
            return usage.acquire(id, limit);
        }
    }
}
