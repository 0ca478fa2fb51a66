/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.connect.worker.offset.BackgroundOffsetStore;
import io.sluice.engine.secret.SecretCipher;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.KafkaConfigBackingStore;
import org.apache.kafka.connect.storage.KafkaOffsetBackingStore;
import org.apache.kafka.connect.storage.KafkaStatusBackingStore;
import org.apache.kafka.connect.util.ConnectUtils;
import org.apache.kafka.connect.util.SharedTopicAdmin;

/** The secrets of one worker, and the parts of Connect that must know about them. */
public final class WorkerSecrets {
    private static final Pattern CONNECTION =
            Pattern.compile("bootstrap\\.servers|security\\.protocol|sasl\\.mechanism|ssl\\..*|sluice\\.cluster\\.id");
    private static final Pattern OWN_SECRET = Pattern.compile(
            "(?i).*(password|secret|token|authorization|user\\.info|jaas\\.config|(secret|api|access|keystore)[._-]?key)");

    private final KnownSecrets known = new KnownSecrets(InstantSource.system());
    private final References references;
    private volatile TaskSecrets taskSecrets;

    /** Removes the settings {@code sluice.secret.*}, so that no plugin gets the key. */
    public WorkerSecrets(Map<String, String> settings) {
        SecretCipher cipher = new SecretCipher(Base64.getDecoder().decode(settings.remove("sluice.secret.key")));
        ExternalSecrets external = new ExternalSecrets(
                list(settings.remove("sluice.secret.folders")).stream()
                        .map(Path::of)
                        .toList(),
                list(settings.remove("sluice.secret.variables")),
                System.getenv());
        Map<String, String> connection = new HashMap<>(settings);
        connection.keySet().removeIf(CONNECTION.asMatchPredicate().negate());
        this.references = new References(cipher, external, connection);
        settings.forEach((name, value) -> {
            if (OWN_SECRET.matcher(name).matches() && !value.matches("true|false")) {
                known.add(value);
            }
        });
    }

    private static List<String> list(String text) {
        return Pattern.compile(",")
                .splitAsStream(text)
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }

    /** Covers the log, dead letters, and whatever a plugin prints itself. */
    public void redactOutput() {
        PrintStream redacted = new PrintStream(new RedactedOutput(System.err, known), false, UTF_8);
        System.setOut(redacted);
        System.setErr(redacted);
        RedactedDeadLetters.SECRETS.set(known);
    }

    /** For task configurations on their way to the leading worker, which may have read other secrets from its files. */
    public List<Map<String, String>> encrypted(String connector, List<Map<String, String>> tasks) {
        return taskSecrets.encrypted(connector, tasks);
    }

    public ContainerResponseFilter responseFilter() {
        return new RedactedResponses(known);
    }

    /**
     * Connect's own factory takes neither a transformer nor a subclass of the herder.
     *
     * @param url where other workers reach this one
     */
    public DistributedHerder herder(
            DistributedConfig config,
            String workerId,
            Plugins plugins,
            ConnectorClientConfigOverridePolicy policy,
            String url,
            RestClient client) {
        String clientId = ConnectUtils.clientIdBase(config);
        Map<String, Object> ofAdmin = config.originals();
        ofAdmin.put("client.id", clientId + "admin");
        SharedTopicAdmin admin = new SharedTopicAdmin(ofAdmin);

        Converter keys =
                plugins.newInternalConverter(true, JsonConverter.class.getName(), Map.of("schemas.enable", "false"));
        KafkaOffsetBackingStore offsets = new BackgroundOffsetStore(admin, () -> clientId, keys);
        offsets.configure(config);
        Worker worker = new Worker(workerId, Time.SYSTEM, plugins, config, offsets, policy);

        Converter values = worker.getInternalValueConverter();
        KafkaStatusBackingStore statuses = new KafkaStatusBackingStore(Time.SYSTEM, values, admin, clientId);
        statuses.configure(config);
        SecretTransformer transformer = new SecretTransformer(worker, references, known);
        ConfigBackingStore stored = new KafkaConfigBackingStore(values, config, transformer, admin, clientId);
        taskSecrets = new TaskSecrets(stored, transformer, references.cipher());
        return new RedactingHerder(
                config,
                new RedactingHerder.Parts(worker, statuses, taskSecrets.asStore(), offsets, transformer, admin),
                url,
                client,
                policy,
                known);
    }
}
