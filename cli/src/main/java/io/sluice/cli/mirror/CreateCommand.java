/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.command.Confirmation;
import io.sluice.cli.command.Output;
import io.sluice.cli.connect.ConnectClient;
import io.sluice.cli.connect.ConnectOptions;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.TypingError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice mirror create}. Everything that can refuse the mirror comes before the first change. */
@Command(
        name = "create",
        description = "Start to copy from another cluster. Run it again to bring a mirror up to date with the source.")
final class CreateCommand implements Callable<Integer> {
    @Mixin
    private ConnectOptions options;

    @Mixin
    private SourceOptions from;

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(index = "0", paramLabel = "NAME", description = "A name for the source. orders becomes NAME.orders.")
    private String name;

    @Parameters(index = "1..*", paramLabel = "KEY=VALUE", description = "More settings for MirrorMaker's connectors.")
    private Map<String, String> overrides = new LinkedHashMap<>();

    @Option(names = "--migrate", description = "Keep the names of the topics, and copy ACLs and quotas too.")
    private boolean migrates;

    @Option(names = "--keep-names", description = "Keep the names of the topics, for a standby.")
    private boolean keepsNames;

    @Option(
            names = "--topics",
            paramLabel = "TOPIC",
            split = ",",
            description = "Only these topics: names or regular expressions.")
    private List<String> topicEntries;

    @Option(
            names = "--groups",
            paramLabel = "GROUP",
            split = ",",
            description = "Only these consumer groups: names or regular expressions.")
    private List<String> groupEntries;

    @Option(names = "--no-acls", description = "With --migrate: copy neither ACLs nor quotas.")
    private boolean withoutAcls;

    @Override
    public Integer call() throws Exception {
        Mirror.checkName(name);
        ConnectorSettings.checkOverrides(overrides.keySet());
        Selection topics = Selection.of("--topics", topicEntries);
        Selection groups = Selection.of("--groups", groupEntries);
        try (Cluster source = from.open(options.connection());
                Cluster here = Cluster.here(options.connection())) {
            Mirror mirror = new Mirror(
                    name,
                    kind(),
                    from.address(),
                    source.id(),
                    topics,
                    groups,
                    migrates && !withoutAcls,
                    from.protocol());
            if (mirror.sourceId().equals(here.id())) {
                throw CommandFailure.usage(from.address() + " has the id of this cluster; --from names the source,"
                        + " and --bootstrap the cluster that receives the records");
            }
            create(mirror, source, here);
        }
        return 0;
    }

    private Mirror.Kind kind() {
        if (migrates) {
            return Mirror.Kind.MIGRATE;
        }
        return keepsNames ? Mirror.Kind.KEEP_NAMES : Mirror.Kind.PREFIX;
    }

    private void create(Mirror mirror, Cluster source, Cluster here) throws Exception {
        Set<String> all = source.topicNames();
        SortedMap<String, Topic> topics = source.topics(selected(mirror, source, all));
        AccessCopy access = AccessCopy.plan(mirror, source, here);
        MirrorConnectors connectors = new MirrorConnectors(options.client(), name);
        boolean exists = exists(mirror, connectors);
        requireNoOverlap(mirror, all, connectors.client());
        TopicCopies copies = new TopicCopies(mirror, here, topics);
        copies.requireUnused(exists ? connectors::positions : Map::of);
        access.confirm(confirmation, output);

        if (!exists) {
            copies.resetInternalTopics();
        }
        boolean hasLostCopies =
                exists && !copies.withDeletedCopy(connectors.positions()).isEmpty();
        List<String> notes =
                new ArrayList<>(hasLostCopies ? copyAgain(mirror, here, topics, connectors) : copies.prepare());
        notes.addAll(access.apply(here));
        var settings = new ConnectorSettings(mirror, from.login(), overrides);
        Map<String, String> ofRecords = settings.ofRecords(copies.nodes(), copies.replicas(), copies.largestRecord());
        if (source.isSluice()) {
            ofRecords.put(SourceGroup.SETTING, SourceGroup.of(name, here).name());
            if (here.hasDefaultRetention()) {
                ofRecords.remove(ConnectorSettings.SETTINGS_FILTER);
            }
        }
        if (exists) {
            connectors.update(ofRecords, settings.ofOffsets());
        } else {
            connectors.create(ofRecords, settings.ofOffsets());
        }
        if (ofRecords.containsKey(SourceGroup.SETTING)) {
            notes.addAll(new SourceGroup(ofRecords.get(SourceGroup.SETTING)).begin(source, topics.values()));
        }
        connectors.awaitRunning(!topics.isEmpty(), !exists);

        List<String> leftOut = all.stream()
                .filter(mirror.topics().matcher())
                .filter(topic -> !topics.containsKey(topic) && !topic.endsWith(".internal"))
                .toList();
        if (!leftOut.isEmpty()) {
            notes.add("left out, because they are internal or copies themselves: " + Conditions.some(leftOut));
        }
        if (!output.printedJson(ordered("name", name, "topics", topics.keySet(), "notes", notes))) {
            notes.forEach(output::say);
            output.say((exists ? "updated" : "created") + " the mirror " + name + ", which copies "
                    + plural(topics.size(), "topic") + " from " + mirror.from());
        }
    }

    /** Prepares the copies, and lets those that were deleted begin again. The positions go last, so it can be repeated. */
    private static List<String> copyAgain(
            Mirror mirror, Cluster here, SortedMap<String, Topic> topics, MirrorConnectors connectors) {
        connectors.stop();
        try {
            // Until it stopped, MirrorMaker could create copies and write to them.
            TopicCopies copies = new TopicCopies(mirror, here, topics);
            copies.requireUnused(connectors::positions);
            Set<TopicPartition> deleted = copies.withDeletedCopy(connectors.positions());
            List<String> notes = new ArrayList<>(copies.prepare());
            if (!deleted.isEmpty()) {
                new Checkpoints(mirror, here).reset(deleted);
                connectors.forget(deleted);
                notes.add("copied again from the beginning: "
                        + Conditions.some(
                                deleted.stream().map(TopicPartition::topic).collect(Collectors.toSet())));
            }
            return notes;
        } catch (CommandFailure e) {
            connectors.resume();
            throw e;
        }
    }

    private Set<String> selected(Mirror mirror, Cluster source, Set<String> all) {
        Set<String> selected = mirror.select(all);
        for (String entry : topicEntries == null ? List.<String>of() : topicEntries) {
            if (Selection.isName(entry) && !all.contains(entry)) {
                throw CommandFailure.failed("the source has no topic " + entry + TypingError.hint(entry, all)
                        + ", or its user may not see it");
            }
        }
        if (selected.isEmpty() && migrates) {
            throw CommandFailure.failed("the source has no topic to copy, or its user may see none");
        }
        List<String> unreadable = source.unreadable(selected);
        if (!unreadable.isEmpty()) {
            throw CommandFailure.failed("the source's user may not read " + Conditions.some(unreadable)
                    + "; allow it READ, or select other topics with --topics");
        }
        return selected;
    }

    /** Two mirrors would write each record twice. While a topic is empty, nothing else shows that. */
    private void requireNoOverlap(Mirror mirror, Set<String> all, ConnectClient client) {
        MirrorConnectors.states(client).keySet().stream()
                .filter(other -> !other.equals(name))
                .flatMap(other -> new MirrorConnectors(client, other).find().stream())
                .forEach(other -> {
                    List<String> shared = mirror.sharedCopies(other, all);
                    if (!shared.isEmpty()) {
                        throw CommandFailure.failed("the mirror " + other.name() + " already copies "
                                + Conditions.some(shared) + "; select other topics with --topics");
                    }
                });
    }

    private boolean exists(Mirror mirror, MirrorConnectors connectors) {
        Optional<Mirror> old = connectors.find();
        if (old.isPresent()
                && (old.get().kind() != mirror.kind() || !old.get().sourceId().equals(mirror.sourceId()))) {
            throw CommandFailure.failed("the mirror " + name + " exists with another source or kind ("
                    + old.get().from() + ", " + old.get().kind().word() + "); choose another name, or delete it");
        }
        return old.isPresent() && connectors.isComplete();
    }
}
