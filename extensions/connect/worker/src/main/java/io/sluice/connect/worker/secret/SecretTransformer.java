/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import io.sluice.connect.worker.check.SourceTopics;
import io.sluice.connect.worker.truncate.CompactedTopics;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;

/** Resolves Sluice's references, then those of the providers that an operator has added, and remembers the secrets. */
final class SecretTransformer extends WorkerConfigTransformer {
    private final WorkerConfigTransformer providers;
    private final References references;
    private final KnownSecrets known;
    private final CompactedTopics compacted;
    private final Map<String, KnownSecrets> byConnector = new ConcurrentHashMap<>();

    SecretTransformer(Worker worker, References references, KnownSecrets known) {
        super(worker, Map.of());
        this.providers = worker.configTransformer();
        this.references = references;
        this.known = known;
        this.compacted = new CompactedTopics(worker.metrics().metrics());
    }

    /** For a connector or a task that is about to run. */
    @Override
    public Map<String, String> transform(String connector, Map<String, String> settings) {
        Consumer<String> remember = secret -> {
            known.add(secret);
            givenTo(connector).add(secret);
        };
        return settings == null
                ? null
                : compacted.adjust(
                        connector,
                        SourceTopics.withDefaults(resolve(connector, settings, remember, SecretTransformer::fail)));
    }

    /**
     * For the previous settings, which Connect only compares with the new ones. If a missing file failed here, no change
     * could repair the connector.
     */
    @Override
    public Map<String, String> transform(Map<String, String> settings) {
        return settings == null
                ? null
                : SourceTopics.withDefaults(resolve(null, settings, secret -> {}, failure -> {}));
    }

    Map<String, String> forValidation(Map<String, String> settings) {
        return resolve(null, settings, known::addForValidation, SecretTransformer::fail);
    }

    /** Includes earlier secrets, because a connector keeps what it has read when a file changes. */
    KnownSecrets secretsOf(String connector, Map<String, String> settings) {
        KnownSecrets secrets = givenTo(connector);
        resolve(null, settings, secrets::add, failure -> {});
        return secrets;
    }

    private KnownSecrets givenTo(String connector) {
        return byConnector.computeIfAbsent(connector, name -> new KnownSecrets(InstantSource.system()));
    }

    /** @param running the connector's name; null if it does not run with these settings, and so needs no reload */
    private Map<String, String> resolve(
            String running,
            Map<String, String> settings,
            Consumer<String> secrets,
            Consumer<BadRequestException> failures) {
        String owner = running != null ? running : Objects.requireNonNullElse(settings.get("name"), "");
        Map<String, String> own = references.resolve(owner, settings, secrets, failures);
        Map<String, String> all = providers.transform(running, own);
        all.forEach((name, value) -> {
            if (value != null && !value.equals(own.get(name))) {
                secrets.accept(value);
            }
        });
        return all;
    }

    private static void fail(BadRequestException failure) {
        throw failure;
    }
}
