/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.Limits.Limit;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.catalog.QueryTopics;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.input.OvertakenException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A persistent query in this process. It starts again after a failure that may pass. One thread drives it, and any may look at it. */
public final class Run {
    private static final Logger LOG = LoggerFactory.getLogger(Run.class);
    private static final Duration DELAY_MAX = Duration.ofMinutes(1);
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SIZE_INTERVAL = Duration.ofSeconds(5);

    private final PersistentQuery query;
    private final Execution execution;
    private final Resources resources;
    private final RowErrors errors;
    private final TopicWatch topics;
    private volatile Application application;
    private volatile String failure;
    private boolean stalled;
    private boolean cached;

    /** The user has resumed it after a stop for deleted records or a deleted topic. */
    private boolean skipsDeleted;

    private volatile boolean started;
    private volatile boolean ending;
    private volatile long stateBytes;
    private Stop stop;
    private int sourcePartitions;
    private Figures published;
    private Duration delay = Duration.ZERO;
    private Deadline nextStart = Deadline.after(Duration.ZERO);
    private Deadline nextSize = Deadline.after(Duration.ZERO);
    private Deadline healthy = Deadline.after(DELAY_MAX);

    /** Why a query must stop until somebody resumes it, and what it then remembers of its topics. */
    record Stop(String reason, QueryTopics topics) {}

    Run(PersistentQuery query, Resources resources, TopicWatch topics) {
        this.topics = topics;
        this.query = query;
        this.execution = Execution.of(query.plan());
        this.resources = resources;
        this.errors = new RowErrors(resources.rowErrors());
    }

    PersistentQuery query() {
        return query;
    }

    /** @param mayCache false while another query needs every change of the result */
    Optional<Stop> check(QueryTopics known, boolean mayCache) {
        try {
            if (cached != mayCache) {
                cached = mayCache;
                discardApplication();
            }

            if (stop == null && (application != null || nextStart.hasPassed())) {
                advance(known);
            }
        } catch (RuntimeException | LinkageError e) {
            failed(RequestException.of(e), known);
        }
        return Optional.ofNullable(stop);
    }

    /** The topics are looked at before a failure, because their change explains it best. */
    private void advance(QueryTopics known) {
        skipsDeleted |= application == null && known.hasLostTopic();
        Optional<RequestException> failed = Optional.ofNullable(application).flatMap(Application::failure);
        boolean isRunning = application != null && application.isRunning();
        if (isRunning && !started) {
            topics.expectNewTopics();
        }
        if ((application == null || failed.isPresent() || topics.isDue()) && !topicsFit(known)) {
            return;
        }
        if (application == null) {
            start();
        } else if (failed.isPresent()) {
            throw failed.get();
        } else {
            started |= isRunning;
            watch();
        }
    }

    private boolean topicsFit(QueryTopics known) {
        Optional<TopicChanges> seen;
        try {
            seen = topics.look(known);
        } catch (RetriableException unknown) {
            if (application == null) {
                throw unknown;
            }
            return true;
        }
        if (seen.isEmpty()) {
            return false;
        }
        TopicChanges changes = seen.get();
        if (changes.reason().isPresent()) {
            stop(changes.reason().get(), changes.reported());
            return false;
        }
        if (execution.restartsForNewPartitions() && changes.sourcePartitions() > sourcePartitions) {
            sourcePartitions = changes.sourcePartitions();
            discardApplication();
        }
        return true;
    }

    private void start() {
        // This may ask another broker than the watch did, which does not know a new topic yet.
        short replicas = resources
                .clients()
                .as(
                        query.origin().login(),
                        Names.SESSION,
                        client -> client.topic(query.sink().topic())
                                .map(Client::replicasLike)
                                .orElseThrow(() -> new RequestException(
                                        Reason.UNAVAILABLE,
                                        "The topic " + query.sink().topic() + " is not ready")));
        started = false;
        application = Application.persistent(query, replicas, cached, skipsDeleted, errors, resources);
        healthy = Deadline.after(DELAY_MAX);
    }

    private void watch() {
        if (application.isRunning()) {
            failure = null;
            skipsDeleted = false;
        }
        Optional<String> stall = application.stall();
        if (stall.isPresent() && !stalled) {
            LOG.warn("The query {} is stalled: {}", query.id(), stall.get());
        }
        stalled = stall.isPresent();
        if (nextSize.hasPassed()) {
            nextSize = Deadline.after(SIZE_INTERVAL);
            stateBytes = application.stateBytes();
            resources.limits().require(Limit.STATE_BYTES, stateBytes, "The size of its state in bytes");
        }
    }

    private void failed(RequestException cause, QueryTopics known) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof OvertakenException overtaken) {
                stop(overtaken.getMessage(), known.withLost(overtaken.topic()));
                return;
            }
        }
        Optional<String> explained = execution.explain(cause);
        if (explained.isPresent()) {
            stop(explained.get(), known);
            return;
        }
        if (cause.reason() == Reason.UNAVAILABLE || cause.reason() == Reason.INTERNAL || lacksBrokers(cause)) {
            startLater(cause.getMessage());
        } else if (cause.reason() == Reason.FORBIDDEN) {
            stop(
                    cause.getMessage().replaceFirst("\\.$", "")
                            + ". Give its owner the rights and RESUME it, or run REASSIGN OWNED BY '"
                            + query.origin().owner().replace("'", "''") + "' TO another user",
                    known);
        } else {
            stop(cause.getMessage(), known);
        }
        LOG.info("The cause", cause);
    }

    private void stop(String reason, QueryTopics remembered) {
        stop = new Stop(reason, remembered);
        failure = reason;
        LOG.warn("The query {} stops: {}", query.id(), reason);
        close(Duration.ZERO);
    }

    private void startLater(String reason) {
        failure = reason;
        discardApplication();
        delay = healthy.hasPassed()
                ? Duration.ofSeconds(1)
                : Collections.min(List.of(DELAY_MAX, delay.multipliedBy(2).plusSeconds(1)));
        healthy = Deadline.after(DELAY_MAX.plus(delay));
        nextStart = Deadline.after(delay);
        LOG.warn("The query {} starts again in {} s: {}", query.id(), delay.toSeconds(), reason);
    }

    private void discardApplication() {
        close(RESTART_TIMEOUT);
        application = null;
    }

    /** Internal topics can't be created while a node is away. */
    private static boolean lacksBrokers(Throwable cause) {
        return cause != null && (cause instanceof InvalidReplicationFactorException || lacksBrokers(cause.getCause()));
    }

    void writeErrors() {
        errors.log().write(query, resources.catalog(), resources.clients());
    }

    void close(Duration timeout) {
        Optional.ofNullable(application).ifPresent(running -> running.close(timeout));
    }

    /** Closes it for good on another thread, because a query that waits for a deleted topic must not hold up the others. */
    void end(Duration timeout, Runnable then) {
        if (!ending) {
            ending = true;
            resources.threads().execute(() -> {
                try {
                    close(timeout);
                    writeErrors();
                } finally {
                    then.run();
                }
            });
        }
    }

    boolean isEnding() {
        return ending;
    }

    /** It is running only once the watch has noted its internal topics. */
    Status status() {
        Application current = application;
        Optional<String> failed = Optional.ofNullable(failure);
        if (ending) {
            return Status.STARTING;
        } else if (failed.isPresent()) {
            return new Status("failed", failed);
        } else if (current == null) {
            return Status.STARTING;
        }
        Optional<String> stall = current.stall();
        return (started && current.isRunning()) || stall.isPresent()
                ? new Status(Status.RUNNING.state(), stall)
                : Status.STARTING;
    }

    Figures figures() {
        double rate = Optional.ofNullable(application).map(Application::rate).orElse(0.0);
        return new Figures(Math.round(rate * 10) / 10.0, stateBytes);
    }

    /** One thread calls it. */
    void publishFigures() {
        Figures now = figures();
        if (started && !now.equals(published)) {
            try {
                now.publish(query, resources.clients());
                published = now;
            } catch (KafkaException e) {
                LOG.debug("The figures of the query {} can't be published", query.id(), e);
            }
        }
    }

    public RowErrors errors() {
        return errors;
    }
}
