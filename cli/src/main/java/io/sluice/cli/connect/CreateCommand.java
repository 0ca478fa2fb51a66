/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Differences;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.ProgressLine;
import io.sluice.cli.connection.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice connect create}. It checks what it can before it stores anything, the cheap things first. */
@Command(
        name = "create",
        description = "Create a connector unless it exists with these settings, and wait until its tasks run.",
        footer = {
            "",
            "If the address has a user, the password comes from $" + Secret.VARIABLE
                    + ", a prompt, or the first line of standard input.",
            "",
            "The command names the columns whose values may not arrive. In any column, sinks take the text"
                    + " __debezium_unavailable_value for \"unchanged\", so do not store it."
        })
final class CreateCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the connector. Topics begin with it.")
    private String name;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "KEY=VALUE",
            description = "More settings of the connector. They replace all others.")
    private Map<String, String> overrides = new LinkedHashMap<>();

    @Option(
            names = "--from",
            paramLabel = "URL",
            description = "Read changes from postgres://USER@HOST:PORT/DATABASE, mysql://... or mongodb://...")
    private String from;

    @Option(
            names = {"--tables", "--collection"},
            paramLabel = "NAME,...",
            description = "With --from: the tables, such as public.stock (default: all), or one collection of MongoDB.")
    private List<String> tables = List.of();

    @Option(
            names = "--to",
            paramLabel = "URL",
            description =
                    "Write records to postgres://USER@HOST:PORT/DATABASE, mysql://..., mongodb://..., elasticsearch://HOST:PORT/INDEX, elasticsearch+https://..., s3://KEY-ID@BUCKET/PREFIX or file:///FOLDER.")
    private String to;

    @Option(names = "--topics", paramLabel = "TOPIC,...", description = "With --to: the topics to read.")
    private List<String> topics = List.of();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The settings of any connector, in Connect's JSON or as a .properties file.")
    private Path file;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Keys and values are json (the default), or avro or json-schema with the schema registry."
                    + " With either of these, a sink reads Avro, JSON Schema and Protobuf.")
    private String format;

    @Option(
            names = "--secret",
            paramLabel = "KEY",
            description = "Ask for the value of this setting, as for a password.")
    private String secret;

    @Mixin
    private ConnectOptions options;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        tables = split("--tables", tables);
        topics = split("--topics", topics);
        checkOptions();
        DatabaseUrl url =
                file != null ? null : DatabaseUrl.parse(from != null ? "--from" : "--to", from != null ? from : to);
        Preset preset = preset(url);
        Map<String, String> settings = settings(preset);
        String type = settings.get(KnownConnector.CLASS);

        ConnectClient client = options.client();
        Connector connector = new Connector(client, name);
        Optional<JsonNode> existing = connector.find();
        if (existing.isPresent()) {
            requireUnchanged(connector, existing.get(), settings, preset);
            return 0;
        }
        Plugins plugins = Plugins.of(client, output::warn);
        plugins.requireInstalled(type);
        addSecrets(settings, url, preset);

        Validation validation;
        try (ProgressLine progress = ProgressLine.onTerminal()) {
            progress.show("checking the settings");
            plugins.requireLoaded(type, client.get(Plugins.CLASSES), output::warn);
            validation = Validation.of(client, withChecks(settings, preset));
        }
        if (!validation.report(output)) {
            return CommandFailure.FAILED;
        }
        validation.tableList().ifPresent(list -> {
            settings.put(AddedTables.LIST, list);
            settings.putIfAbsent(StoredSettings.ALL_TABLES, "true");
        });
        warnOfMissingTopics(client);
        String deadLetters = settings.get("errors.deadletterqueue.topic.name");
        if (to != null && !overrides("errors\\.deadletterqueue\\..*")) {
            // If this is refused, the worker creates the topic with the broker's limit.
            Map<String, String> limits = Map.of(
                    "max.message.bytes", Preset.DEAD_LETTER_BYTES_MAX, "retention.ms", "-1", "retention.bytes", "-1");
            client.status("POST", "/v1/topics", Map.of("name", deadLetters, "partitions", 1, "configs", limits));
        }
        int tasks;
        try (ProgressLine progress = ProgressLine.onTerminal()) {
            progress.show("starting " + name);
            client.call("POST", ConnectClient.CONNECTORS, Map.of("name", name, "config", settings));
            tasks = connector.awaitRunning("was created");
        }
        report(tasks, createTopics(client, preset), deadLetters);
        return 0;
    }

    private void requireUnchanged(Connector connector, JsonNode overview, Map<String, String> settings, Preset preset) {
        StoredSettings stored = new StoredSettings(connector.settings());
        Set<String> prompted = Stream.of(secret, preset.passwordSetting())
                .filter(key -> key != null && !settings.containsKey(key))
                .collect(Collectors.toSet());
        Differences differences = stored.differences(settings, prompted);
        if (!differences.list().isEmpty()) {
            throw CommandFailure.failed(
                    differences.sentence("connector " + name) + "; sluice connect configure changes it");
        }
        boolean isHalted = List.of(Connector.PAUSED, Connector.STOPPED)
                .contains(overview.path("state").asText());
        int tasks = isHalted ? 0 : connector.awaitRunning("already exists");
        output.printedJson(ordered("name", name, "created", false, "tasks", tasks));
        output.say(name + " already exists: " + plural(tasks, "task") + " running");
        if (!stored.secrets().isEmpty()) {
            output.say("secrets are not compared; sluice connect configure --secret changes "
                    + String.join(", ", stored.secrets()));
        }
    }

    private void checkOptions() {
        if (Stream.of(from, to, file).filter(Objects::nonNull).count() != 1) {
            throw CommandFailure.usage("give one of --from URL, --to URL and --file FILE");
        } else if (from == null && !tables.isEmpty()) {
            throw CommandFailure.usage("--tables belongs to --from" + (to == null ? "" : "; a sink has table=NAME"));
        } else if (to == null && !topics.isEmpty()) {
            throw CommandFailure.usage("--topics belongs to --to");
        } else if (to != null && topics.isEmpty() && !overrides.containsKey("topics.regex")) {
            throw CommandFailure.usage("--to needs --topics, or the setting topics.regex");
        } else if (file == null && !name.matches("[A-Za-z0-9][\\w.-]{0,99}")) {
            throw CommandFailure.usage("NAME begins the names of topics, so it has at most 100 letters, digits, dots,"
                    + " hyphens and underscores, and begins with a letter or a digit");
        } else if (name.isBlank() || !name.equals(name.strip())) {
            throw CommandFailure.usage("NAME must not be empty, or begin or end with a space");
        }
    }

    /** picocli's own splitting would give quotes a meaning. */
    static List<String> split(String option, List<String> lists) {
        List<String> names = lists.stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .toList();
        if (names.contains("")) {
            throw CommandFailure.usage(option + ": a name is empty");
        }
        return names;
    }

    private Preset preset(DatabaseUrl url) {
        if (url == null) {
            return new Preset(SettingsFile.read(file).settings(), "", List.of());
        }
        return from != null ? Preset.source(name, url, tables) : Preset.sink(name, url, topics);
    }

    private Map<String, String> settings(Preset preset) {
        Map<String, String> settings = new LinkedHashMap<>(preset.settings());
        if (format != null) {
            RecordFormat.apply(format, settings, file == null);
        }
        settings.putAll(overrides);
        settings.put("name", name);
        String type = settings.getOrDefault(KnownConnector.CLASS, "").strip();
        if (type.isEmpty()) {
            throw CommandFailure.usage(
                    "the settings have no connector.class; --file takes those of one connector, as JSON or properties");
        }
        settings.put(KnownConnector.CLASS, type);
        return settings;
    }

    private void addSecrets(Map<String, String> settings, DatabaseUrl url, Preset preset) throws IOException {
        if (secret != null) {
            settings.putAll(Secret.ofSetting(secret, settings));
        }
        if (url == null || settings.containsKey(preset.passwordSetting())) {
            return;
        }
        String password = url.password();
        if (!password.isEmpty()) {
            output.warn("other users of this machine can see a password in the address; leave it out to be asked");
        } else if (!url.user().isEmpty()) {
            password = Secret.read("Password of " + url.user() + " at " + url.servers());
        }
        if (!password.isEmpty()) {
            settings.put(preset.passwordSetting(), password);
        }
    }

    /** If settings select the tables, it is not known which they are. */
    private Map<String, String> withChecks(Map<String, String> settings, Preset preset) {
        Map<String, String> checked = new LinkedHashMap<>(settings);
        checked.put(Validation.CHECK, "true");
        if (from != null && !overrides("(table|schema|database)\\.(in|ex)clude\\.list")) {
            checked.put(Validation.TABLES, String.join(",", preset.tables()));
        }
        return checked;
    }

    /** Not an error, because a source creates a topic only with its first record. */
    private void warnOfMissingTopics(ConnectClient client) {
        topics.stream()
                .filter(topic -> client.status("GET", "/v1/topics/" + ConnectClient.segment(topic), null) == 404)
                .forEach(topic -> output.warn("the topic " + topic + " does not exist yet"));
    }

    /** A page can't subscribe to a topic that does not exist, and that of an empty table would not until its first row. */
    private List<String> createTopics(ConnectClient client, Preset preset) {
        if (overrides("transforms|topic\\..*|table\\.include\\.list")) {
            return List.of();
        }
        List<String> names = preset.tables().stream()
                .map(table -> name + "." + table.replaceAll("[^\\w.-]", "_"))
                .toList();
        Map<String, String> limits = Map.of("max.message.bytes", Preset.CHANGE_BYTES_MAX);
        // Whatever the answer is: the worker may have been faster, and has the rights of another user.
        names.forEach(topic -> client.status("POST", "/v1/topics", Map.of("name", topic, "configs", limits)));
        return names;
    }

    private boolean overrides(String keys) {
        return overrides.keySet().stream().anyMatch(key -> key.matches(keys));
    }

    private void report(int tasks, List<String> written, String deadLetters) {
        output.printedJson(ordered("name", name, "tasks", tasks, "topics", written, "deadLetterTopic", deadLetters));
        output.say("created " + name + ": " + plural(tasks, "task") + " running");
        if (!written.isEmpty()) {
            output.say("changes go to " + String.join(", ", written));
        }
        if (deadLetters != null && !deadLetters.isEmpty()) {
            output.say("refused records go to " + deadLetters);
        }
    }
}
