/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.errors;

import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.source.Source;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps some errors of one query until they are written. Adding one never waits. Thread-safe. */
public final class ErrorLog {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorLog.class);

    /** Further errors of a kind are left out until the next write, so a frequent kind hides no rare one. */
    private static final int PENDING_MAX = 100;

    private static final int TEXT_MAX = 2_000;
    private static final int INPUT_BYTES_MAX = 8 << 10;

    private final BlockingQueue<RowError> pending = new LinkedBlockingQueue<>();
    private final Map<String, Long> added = new ConcurrentHashMap<>();

    /** @param kind {@code error} and {@code unreadable} have the level ERROR in the processing log, and all others WARN */
    public void add(String kind, String place, String reason) {
        if (hasRoom(kind)) {
            keep(kind, place, reason, Optional.empty());
        }
    }

    /** @param data the key or value that could not be read, which the processing log shows. It may be null */
    public void addUnreadable(String place, String reason, String topic, boolean isKey, byte[] data) {
        if (hasRoom(RowError.UNREADABLE)) {
            String base64 = data == null
                    ? null
                    : Base64.getEncoder().encodeToString(Arrays.copyOf(data, Math.min(data.length, INPUT_BYTES_MAX)));
            keep(RowError.UNREADABLE, place, reason, Optional.of(new RowError.Input(topic, isKey, base64)));
        }
    }

    private boolean hasRoom(String kind) {
        return added.merge(kind, 1L, Long::sum) <= PENDING_MAX;
    }

    private void keep(String kind, String place, String reason, Optional<RowError.Input> input) {
        String brief = reason.length() > TEXT_MAX ? reason.substring(0, TEXT_MAX) + "..." : reason;
        pending.add(new RowError(Instant.now(), kind, place, brief, input));
    }

    /** The oldest that has not been written. */
    public Optional<RowError> first() {
        return Optional.ofNullable(pending.peek());
    }

    /** Writes to the query's error topic and its owner's processing log. A failure is only logged. */
    public void write(PersistentQuery query, Supplier<Catalog> catalog, Clients clients) {
        drain(query.id(), batch -> {
            String login = query.origin().login();
            ErrorTopics.write(
                    login, query.job(), batch.stream().map(RowError::json).toList(), clients);
            new ProcessingLog(query.origin().owner(), login, clients)
                    .write(
                            query.id(),
                            query.plan().sources().stream().map(Source::topic).toList(),
                            catalog.get(),
                            batch);
        });
    }

    /**
     * Writes to the processing log of the user who runs a live query. A failure is only logged.
     *
     * @param topics those that the query reads
     */
    public void writeLive(
            String job, Caller caller, Collection<String> topics, Supplier<Catalog> catalog, Clients clients) {
        drain(
                job,
                batch -> new ProcessingLog(caller.principal(), caller.login(), clients)
                        .write(job, topics, catalog.get(), batch));
    }

    private void drain(String query, Consumer<List<RowError>> write) {
        List<RowError> batch = new ArrayList<>();
        added.clear();
        try {
            if (pending.drainTo(batch) > 0) {
                write.accept(batch);
            }
        } catch (RuntimeException e) {
            LOG.warn(
                    "The errors of the query {} can't be written: {}",
                    query,
                    RequestException.of(e).getMessage());
        }
    }
}
