/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import io.sluice.schemas.client.RegistryClient;
import io.sluice.schemas.client.RegistryClientException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Registry;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The node's schema registry with the rights of one user. Thread-safe. */
public final class NodeRegistry implements Registry {
    private static final int DENIED = 40301;

    private final Supplier<RegistryClient> connect;
    private RegistryClient client;

    public NodeRegistry(Supplier<RegistryClient> connect) {
        this.connect = connect;
    }

    @Override
    public Optional<RegisteredSchema> find(SchemaId id) {
        return unlessDenied(() -> client().find(id));
    }

    @Override
    public Optional<RegisteredSchema> findFor(String topic, SchemaId id) {
        return unlessDenied(() -> client().findFor(topic, id));
    }

    /** Any producer can write an id that the owner may not read, and that must cost only its record. */
    private static Optional<RegisteredSchema> unlessDenied(Supplier<Optional<RegisteredSchema>> lookup) {
        try {
            return lookup.get();
        } catch (RegistryClientException e) {
            if (e.code() == DENIED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public Optional<RegisteredSchema> latest(String subject) {
        return client().latest(subject);
    }

    @Override
    public RegisteredSchema register(String subject, SchemaSource source) {
        try {
            return client().register(subject, source);
        } catch (RegistryClientException e) {
            if (RequestException.of(e).reason() == RequestException.Reason.INVALID) {
                throw new SqlException("The subject " + subject + " refuses the schema. " + e.getMessage());
            }
            throw e;
        }
    }

    public List<Integer> ids(String subject) {
        return client().ids(subject);
    }

    public void delete(String subject) {
        client().delete(subject);
    }

    private synchronized RegistryClient client() {
        if (client == null) {
            client = connect.get();
        }
        return client;
    }
}
