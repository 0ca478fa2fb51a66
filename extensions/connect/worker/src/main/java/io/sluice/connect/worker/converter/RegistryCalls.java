/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import io.sluice.schemas.client.RegistryClient;
import io.sluice.schemas.client.RegistryClientException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.DataException;

/** Waits for a registry that is away, and tells the faults of a record from those of the task. Not thread-safe. */
final class RegistryCalls {
    private static final long PAUSE_MAX_MS = 1000;

    /** Any producer can write an id that the sink may not read, and that must not stop the sink. */
    private static final Set<Integer> REFUSED_ID = Set.of(40301);

    private static final Set<Integer> INCOMPATIBLE = Set.of(409, 40901);

    /** Incompatible, invalid, under an invalid subject, or too large. */
    private static final Set<Integer> REFUSED_SCHEMA = Set.of(409, 40901, 42201, 42208, 42209);

    private final Supplier<List<RegistryClient>> connection;
    private final Duration timeout;
    private List<RegistryClient> clients;
    private int current;

    /** @param connection gives a client for each address of the registry */
    RegistryCalls(Supplier<List<RegistryClient>> connection, Duration timeout) {
        this.connection = connection;
        this.timeout = timeout;
    }

    RegisteredSchema find(String topic, SchemaId id) {
        return call(registry -> registry.findFor(topic, id), REFUSED_ID)
                .orElseThrow(() -> new DataException("The registry has no schema with the " + id));
    }

    RegisteredSchema register(String subject, SchemaSource source) {
        try {
            return call(registry -> registry.register(subject, source), REFUSED_SCHEMA);
        } catch (RegistryClientException e) {
            if (!INCOMPATIBLE.contains(e.code())) {
                throw e;
            }
            // The registry's reason comes last, because it can be longer than the line that users see.
            throw new DataException(
                    "Its schema is incompatible, as when a NOT NULL column is renamed. If its readers can follow, allow"
                            + " it in the registry: sluice schemas configure "
                            + (subject.matches("\\w[\\w.-]*") ? subject : "SUBJECT") + " --compatibility NONE ("
                            + e.getMessage() + ")",
                    e);
        }
    }

    /** For a request whose failure is never that of a record. */
    <T> T call(Function<RegistryClient, T> request) {
        return call(request, Set.of());
    }

    private <T> T call(Function<RegistryClient, T> request, Set<Integer> faultsOfRecord) {
        long start = System.nanoTime();
        for (long pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS)) {
            try {
                if (clients == null) {
                    clients = connection.get();
                }
                return request.apply(clients.get(current));
            } catch (RegistryClientException e) {
                if (faultsOfRecord.contains(e.code())) {
                    throw e;
                } else if (!e.isRetriable()) {
                    throw new TaskFailure("The schema registry can't be used: " + e.getMessage());
                } else if (System.nanoTime() - start >= timeout.toNanos()) {
                    throw new TaskFailure("The schema registry was unavailable for " + timeout.toMillis() + " ms ("
                            + ConverterSettings.RETRY_TIMEOUT + "): " + e.getMessage());
                }
                current = (current + 1) % clients.size();
                Utils.sleep(pauseMs);
            } catch (IllegalArgumentException | UncheckedIOException e) {
                throw new TaskFailure("The schema registry can't be used: " + e.getMessage());
            }
        }
    }
}
