/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.Limits.Limit;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.source.Source;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A persistent query in this process. It starts again after a failure that may pass. One thread drives it, and any may look at it. */
public final class Run {
    private static final Logger LOG = LoggerFactory.getLogger(Run.class);
    private static final Duration DELAY_MAX = Duration.ofMinutes(1);
    private static final Duration SIZE_INTERVAL = Duration.ofSeconds(5);

    private final PersistentQuery query;
    private final Resources resources;
    private final RowErrors errors;
    private volatile Application application;
    private volatile String failure;
    private volatile long stateBytes;
    private Duration delay = Duration.ZERO;
    private Deadline nextStart = Deadline.after(Duration.ZERO);
    private Deadline nextSize = Deadline.after(Duration.ZERO);
    private Deadline healthy = Deadline.after(DELAY_MAX);

    Run(PersistentQuery query, Resources resources) {
        this.query = query;
        this.resources = resources;
        this.errors = new RowErrors(resources.rowErrors());
    }

    PersistentQuery query() {
        return query;
    }

    /** @return why the query must stop until somebody resumes it */
    Optional<String> check() {
        try {
            if (application == null && nextStart.hasPassed()) {
                start();
            }
            if (application != null) {
                watch();
            }
            return Optional.empty();
        } catch (RuntimeException | LinkageError e) {
            return failed(RequestException.of(e));
        }
    }

    private void start() {
        short replicas = resources.clients().as(query.origin().login(), query.job(), client -> {
            // Streams would wait minutes for a missing topic.
            // A new one may not be known to every broker yet.
            List<String> topics = Stream.concat(query.plan().sources().stream(), Stream.of(query.sink()))
                    .map(Source::topic)
                    .toList();
            Deadline.after(Duration.ofSeconds(3)).await(() -> topics.stream()
                    .allMatch(topic -> client.topic(topic).isPresent()));
            topics.forEach(client::existing);
            return Client.replicas(client.existing(query.sink().topic()));
        });
        application = Application.persistent(query, replicas, true, errors, resources);
        healthy = Deadline.after(DELAY_MAX);
    }

    private void watch() {
        Optional<RequestException> failed = application.failure();
        if (failed.isPresent()) {
            throw failed.get();
        } else if (application.isRunning()) {
            failure = null;
        }
        if (nextSize.hasPassed()) {
            nextSize = Deadline.after(SIZE_INTERVAL);
            stateBytes = application.stateBytes();
            resources.limits().require(Limit.STATE_BYTES, stateBytes, "The size of its state in bytes");
        }
    }

    private Optional<String> failed(RequestException cause) {
        close(Duration.ofSeconds(10));
        application = null;
        failure = cause.getMessage();
        boolean mayPass =
                cause.reason() == Reason.UNAVAILABLE || cause.reason() == Reason.INTERNAL || lacksBrokers(cause);
        delay = healthy.hasPassed()
                ? Duration.ofSeconds(1)
                : Collections.min(List.of(DELAY_MAX, delay.multipliedBy(2).plusSeconds(1)));
        healthy = Deadline.after(DELAY_MAX.plus(delay));
        nextStart = Deadline.after(delay);
        LOG.warn(
                "The query {} {}: {}",
                query.id(),
                mayPass ? "starts again in " + delay.toSeconds() + " s" : "stops",
                failure);
        LOG.info("The cause", cause);
        return mayPass ? Optional.empty() : Optional.of(failure);
    }

    /** Internal topics can't be created while a node is away. */
    private static boolean lacksBrokers(Throwable cause) {
        return cause != null && (cause instanceof InvalidReplicationFactorException || lacksBrokers(cause.getCause()));
    }

    void writeErrors() {
        errors.log().write(query, resources.clients());
    }

    void close(Duration timeout) {
        Optional.ofNullable(application).ifPresent(running -> running.close(timeout));
    }

    /** Why it has failed, until it runs again. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    public boolean isRunning() {
        return Optional.ofNullable(application).filter(Application::isRunning).isPresent();
    }

    public double rate() {
        return Optional.ofNullable(application).map(Application::rate).orElse(0.0);
    }

    public long stateBytes() {
        return stateBytes;
    }

    public RowErrors errors() {
        return errors;
    }
}
