/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.state.StateFolder;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The live queries of this process. A run writes its rows to a topic with one partition, from which the node delivers
 * them. Readers share a run if that does not change their rows. Thread-safe.
 */
public final class LiveRuns {
    /** A reader that has lost its connection can resume for so long. */
    private static final Duration LEASE = Duration.ofMinutes(1);

    /** The node renews the lease of a run with readers every two seconds. */
    private static final Duration UNREAD = Duration.ofSeconds(6);

    private static final int ENDED_PER_RUN = 10;
    private static final Duration SHARED_AGE = Duration.ofMinutes(30);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final Resources resources;
    private final Map<String, LiveRun> runs = new ConcurrentHashMap<>();

    /** @param fromStart whether the reader begins at the start of the topic, and not at its end */
    public record Reading(String run, String topic, boolean fromStart) {}

    private static final class LiveRun {
        private final String job;
        private final Caller caller;
        private final LiveQuery query;
        private final List<Uuid> topicIds;
        private final Deadline shared = Deadline.after(SHARED_AGE);
        private final CompletableFuture<Application> started = new CompletableFuture<>();
        private final AtomicLong rows = new AtomicLong();
        private volatile Deadline lease = Deadline.after(LEASE);
        private volatile RequestException failure;
        private volatile RowErrors errors;
        private volatile boolean stopped;
        private boolean stalled;

        /** Empty unless only one subject has asked for the run. */
        private String subject;

        private LiveRun(String job, Caller caller, String subject, LiveQuery query) {
            this.job = job;
            this.caller = caller;
            this.subject = subject;
            this.query = query;
            this.topicIds = topicIds(caller, query);
        }

        /** A topic that was deleted and created again has other rows. */
        private static List<Uuid> topicIds(Caller caller, LiveQuery query) {
            return query.earliest().keySet().stream()
                    .sorted()
                    .map(topic -> caller.require(AclOperation.READ, topic).topicId())
                    .toList();
        }

        private boolean isSame(Caller other, LiveQuery wanted) {
            return caller.principal().equals(other.principal())
                    && query.identity().equals(wanted.identity())
                    && topicIds.equals(topicIds(other, wanted));
        }

        private Optional<Application> application() {
            return started.isCompletedExceptionally() ? Optional.empty() : Optional.ofNullable(started.getNow(null));
        }

        /** A live query is in no list, so the processing log tells why it waits. */
        private void note(Optional<String> stall) {
            stall.filter(reason -> !stalled).ifPresent(reason -> errors.warning("the live query", reason));
            stalled = stall.isPresent();
        }

        private boolean isUnread() {
            return started.isDone() && lease.left().compareTo(LEASE.minus(UNREAD)) < 0;
        }
    }

    public LiveRuns(Resources resources) {
        this.resources = resources;
    }

    /**
     * Returns when the offsets are fixed, so the reader misses no later record. The caller has checked the rights.
     *
     * @param subject empty for a reader without a grant
     */
    public Reading open(Caller caller, String subject, LiveQuery query) {
        LiveRun fresh = new LiveRun(jobPrefix() + UUID.randomUUID(), caller, subject, query);
        LiveRun run = share(fresh, other -> true);
        if (!run.equals(fresh) && !query.canJoinAtEnd() && !isComplete(run)) {
            LiveRun incomplete = run;
            run = share(fresh, other -> other.shared.nanos() - incomplete.shared.nanos() > 0);
        }
        if (run.equals(fresh)) {
            start(run);
        }
        Client.await(run.started);
        return new Reading(run.job, Names.rows(run.job), run.equals(fresh) || !query.canJoinAtEnd());
    }

    public Reading resume(Caller caller, LiveQuery query, String job) {
        LiveRun run = runs.get(job);
        if (run == null || !run.isSame(caller, query)) {
            throw gone();
        } else if (run.failure != null) {
            throw run.failure;
        }
        run.lease = Deadline.after(LEASE);
        return new Reading(job, Names.rows(job), true);
    }

    private static RequestException gone() {
        return new RequestException(Reason.INVALID, "The run of this live query has ended. Start the query again");
    }

    /** An equal run, or else the fresh one, which is then counted. */
    private synchronized LiveRun share(LiveRun fresh, Predicate<LiveRun> allowed) {
        LiveQuery query = fresh.query;
        Optional<LiveRun> equal = runs.values().stream()
                .filter(run ->
                        !run.stopped && run.failure == null && run.isSame(fresh.caller, query) && allowed.test(run))
                .filter(run -> run.query.limit().isEmpty() && query.limit().isEmpty())
                .filter(run -> query.canJoinAtEnd() || (query.canJoinAtStart() && !run.shared.hasPassed()))
                .max(Comparator.comparing(run -> run.shared.left()));
        if (equal.isPresent()) {
            equal.get().lease = Deadline.after(LEASE);
            if (!equal.get().subject.equals(fresh.subject)) {
                // Other readers must not keep the place of a subject that has left.
                equal.get().subject = "";
            }
            return equal.get();
        }
        Predicate<LiveRun> ofUser = run -> run.caller.principal().equals(fresh.caller.principal());
        requireFewStarts(Limit.LIVE_PER_USER, ofUser);
        if (!fresh.subject.isEmpty()) {
            Predicate<LiveRun> ofSubject = ofUser.and(run -> run.subject.equals(fresh.subject));
            requireFewStarts(Limit.LIVE_PER_SUBJECT, ofSubject);
            requireRoom(Limit.LIVE_PER_SUBJECT, ofSubject, "of this subject");
        }
        // The runs of subjects count too, or a user could fill the node by issuing grants.
        requireRoom(Limit.LIVE_PER_USER, ofUser, "of " + fresh.caller.principal());
        requireRoom(Limit.LIVE, run -> true, "on this node");
        runs.put(fresh.job, fresh);
        return fresh;
    }

    /** A run that has stopped keeps its topic until its lease ends. */
    private void requireFewStarts(Limit limit, Predicate<LiveRun> counted) {
        if (runs.values().stream().filter(counted).count()
                >= (1L + ENDED_PER_RUN) * resources.limits().get(limit)) {
            throw new RequestException(
                    Reason.LIMIT,
                    "Too many live queries were started in the last minute: "
                            + resources.limits().describe(limit) + " times " + ENDED_PER_RUN);
        }
    }

    /** Somebody who tries one query after another must not wait for the leases of the earlier ones. */
    private void requireRoom(Limit limit, Predicate<LiveRun> counted, String whose) {
        List<LiveRun> running = runs.values().stream()
                .filter(run -> !run.stopped && run.failure == null && counted.test(run))
                .toList();
        if (running.size() >= resources.limits().get(limit)) {
            running.stream()
                    .filter(LiveRun::isUnread)
                    .min(Comparator.comparing(run -> run.lease.left()))
                    .orElseThrow(() -> new RequestException(
                            Reason.LIMIT,
                            "There are too many live queries " + whose + ": "
                                    + resources.limits().describe(limit)))
                    .failure = gone();
        }
    }

    private boolean isComplete(LiveRun run) {
        Client.await(run.started);
        TopicPartition rows = new TopicPartition(Names.rows(run.job), 0);
        return resources
                        .clients()
                        .engine()
                        .offsets(List.of(rows), OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED)
                        .get(rows)
                == 0;
    }

    private void start(LiveRun run) {
        String login = run.caller.login();
        long bytes = resources.limits().getLong(Limit.LIVE_BYTES);
        Map<String, String> settings = Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE,
                TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "LogAppendTime",
                TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(Application.recordBytes(resources.limits())),
                TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "1",
                TopicConfig.RETENTION_MS_CONFIG,
                        Long.toString(SHARED_AGE.multipliedBy(2).toMillis()),
                TopicConfig.RETENTION_BYTES_CONFIG, Long.toString(bytes),
                TopicConfig.SEGMENT_BYTES_CONFIG, Long.toString(Math.min(1L << 30, Math.max(32 << 20, bytes / 8))));
        try {
            StartOffsets.commit(run.query.earliest(), login, run.job, resources.clients());
            NewTopic topic = new NewTopic(Names.rows(run.job), Optional.of(1), Optional.empty()).configs(settings);
            resources.clients().as(login, run.job, client -> {
                client.create(topic);
                return null;
            });
            run.errors = new RowErrors(resources.rowErrors());
            run.lease = Deadline.after(LEASE);
            run.started.complete(
                    Application.live(run.query, login, run.job, run.rows::incrementAndGet, run.errors, resources));
        } catch (RuntimeException | LinkageError e) {
            run.failure = RequestException.of(e);
            run.started.completeExceptionally(run.failure);
        }
    }

    /** @return the reason for each of these runs that gives no more rows although it should */
    public Map<String, RequestException> renew(List<String> jobs) {
        Map<String, RequestException> ended = new HashMap<>();
        for (String job : jobs) {
            LiveRun run = runs.get(job);
            RequestException failure = run == null ? gone() : run.failure;
            if (failure == null) {
                run.lease = Deadline.after(LEASE);
            } else {
                ended.put(job, failure);
            }
        }
        return ended;
    }

    /** Stops what has failed, has reached its limit or has no readers. One thread calls it. */
    public void check() {
        for (LiveRun run : runs.values()) {
            boolean expired = run.started.isDone() && removeIfExpired(run);
            run.application().filter(application -> !run.stopped).ifPresent(application -> {
                run.note(application.stall());
                application.failure().or(() -> tooLarge(application)).ifPresent(failure -> run.failure = failure);
                if (expired
                        || run.failure != null
                        || run.rows.get() >= run.query.limit().orElse(Long.MAX_VALUE)) {
                    run.stopped = true;
                    application.close(CLOSE_TIMEOUT);
                    StateFolder.delete(application.folder());
                }
                run.errors
                        .log()
                        .writeLive(
                                run.job,
                                run.caller,
                                run.query.earliest().keySet(),
                                resources.catalog(),
                                resources.clients());
            });
        }
    }

    private synchronized boolean removeIfExpired(LiveRun run) {
        return run.lease.hasPassed() && runs.remove(run.job) != null;
    }

    private Optional<RequestException> tooLarge(Application application) {
        Limits limits = resources.limits();
        return application.stateBytes() > limits.getLong(Limit.STATE_BYTES)
                ? Optional.of(new RequestException(
                        Reason.LIMIT,
                        "The state of the live query is too large: " + limits.describe(Limit.STATE_BYTES)))
                : Optional.empty();
    }

    public long count() {
        return runs.values().stream()
                .filter(run -> !run.stopped && run.failure == null)
                .count();
    }

    /** Whether a job was a run on this node, perhaps in an earlier process. */
    boolean hasEnded(String job) {
        return job.startsWith(jobPrefix()) && !runs.containsKey(job);
    }

    private String jobPrefix() {
        return "live-" + resources.clients().connection().nodeId() + "-";
    }
}
