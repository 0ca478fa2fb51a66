/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import io.sluice.schemas.SchemaException;
import io.sluice.schemas.client.RegistryClient;
import io.sluice.schemas.client.RegistryClientException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The schemas of one run of {@code produce} or {@code consume}. One that is unknown, invalid or forbidden is a {@link
 * SchemaException}, which concerns one record. A registry that does not answer ends the command.
 */
public final class RemoteSchemas {
    private static final int FORBIDDEN = 40301;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int MISSES_MAX = 1000;

    /** A mirror may bring a schema later than its records. */
    private static final Duration MISS_LIFETIME = Duration.ofSeconds(1);

    private final Callable<Endpoint> locator;
    private final Duration timeout;
    private final Map<String, RegisteredSchema> latest = new HashMap<>();
    private final Map<SchemaId, SchemaException> misses = new HashMap<>();
    private long missesSince = System.nanoTime();
    private RegistryClient client;

    public RemoteSchemas(Connection connection, HttpAddress http) {
        locator = () -> RemoteRegistry.locate(connection, http);
        timeout = connection.timeout();
        connect();
    }

    public RegisteredSchema get(SchemaId id) {
        return get(id, () -> client.find(id));
    }

    /** For an id from a record of this topic. */
    public RegisteredSchema get(String topic, SchemaId id) {
        return get(id, () -> client.findFor(topic, id));
    }

    private RegisteredSchema get(SchemaId id, Supplier<Optional<RegisteredSchema>> lookup) {
        if (misses.size() >= MISSES_MAX || System.nanoTime() - missesSince > MISS_LIFETIME.toNanos()) {
            misses.clear();
            missesSince = System.nanoTime();
        }
        if (!misses.containsKey(id)) {
            try {
                return ask(lookup).orElseThrow(() -> new SchemaException("No schema has the " + id));
            } catch (SchemaException miss) {
                misses.put(id, miss);
            }
        }
        throw misses.get(id);
    }

    /** Asks only once, so that lines are written with the version that they were checked with. */
    public RegisteredSchema latest(String subject) {
        return latest.computeIfAbsent(
                subject,
                name -> ask(() -> client.latest(name))
                        .orElseThrow(() -> new SchemaException("The subject " + name
                                + " does not exist (sluice schemas register " + name + " FILE)")));
    }

    /** A run can outlast a node or a token, so each repetition begins with a new client. */
    private Optional<RegisteredSchema> ask(Supplier<Optional<RegisteredSchema>> request) {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (boolean first = true; ; first = false) {
            try {
                return request.get();
            } catch (RegistryClientException e) {
                if (e.code() == FORBIDDEN || e.code() == RegistryClientException.FOREIGN_ID) {
                    throw new SchemaException(e.getMessage());
                } else if (!first && (!e.isRetriable() || System.nanoTime() - deadline > 0)) {
                    throw CommandFailure.failed("cannot get a schema: " + e.getMessage(), e);
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos());
            connect();
        }
    }

    private void connect() {
        try {
            Endpoint node = locator.call();
            client = new RegistryClient(node.http(), node.address(), node.authorization());
        } catch (CommandFailure e) {
            throw e;
        } catch (Exception e) {
            throw CommandFailure.failed(Failures.line(e), e);
        }
    }
}
