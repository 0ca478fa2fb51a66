/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.dead.DeadLetters.Written;
import io.sluice.cluster.config.DeadLetterTopics;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Marks;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates the dead-letter topic of a queue, marks it with the source, and sends the dead letters to its leader. */
public record DeadLetterRouter(
        Supplier<? extends MetadataImage> images,
        BrokerSettings settings,
        Controller controller,
        Leaderships leaderships,
        RequestRelay<DeadLetters, Written> relay)
        implements DeadLetters.Sender {
    private static final int TIMEOUT_MS = 60_000;
    private static final Map<String, String> CONFIGS = Map.of(
            DeadLetterTopics.ENABLE, "true", "cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");

    static int partitionOf(DeadLetters letters, TopicInfo topic) {
        return letters.source().partition() % topic.partitions().size();
    }

    /** The topics that the mark of a dead-letter topic must still get, before it may have these dead letters. */
    static List<String> unmarkedSources(MetadataImage image, DeadLetters letters, Map<String, String> target) {
        Map<String, String> source =
                image.topic(letters.source().topicId()).map(TopicInfo::configs).orElse(Map.of());
        List<String> sources = new ArrayList<>(Marks.of(source, Marks.DEAD_LETTERS_OF));
        if (!source.containsKey(Marks.DEAD_LETTERS_ONLY)) {
            sources.add(letters.source().topic());
        }
        sources.removeAll(Marks.of(target, Marks.DEAD_LETTERS_OF));
        return sources;
    }

    /** After a step that prepares the topic, the next attempt goes on. */
    @Override
    public CompletionStage<Written> send(DeadLetters letters) {
        MetadataImage image = images.get();
        String name = new DeadLetterTopics(settings, image).of(letters.group());
        TopicInfo topic = image.topic(name).orElse(null);
        List<ConfigOp> marks = unmarkedSources(image, letters, topic == null ? Map.of() : topic.configs()).stream()
                .map(source -> new ConfigOp(Marks.DEAD_LETTERS_OF, Controller.Operation.MARK, source))
                .toList();
        CompletionStage<Written> written;
        if (topic == null) {
            written = create(name, marks).thenApply(Written::failed);
        } else if (!marks.isEmpty()) {
            written = mark(name, marks).thenApply(Written::failed);
        } else {
            written = relay.ask(
                    leaderships.leader(topic.id(), partitionOf(letters, topic)).broker(), letters, TIMEOUT_MS);
        }
        return written.thenApply(
                result -> result.problem() == null ? result : Written.failed(name + ": " + result.problem()));
    }

    private CompletionStage<String> create(String name, List<ConfigOp> marks) {
        var only = new ConfigOp(Marks.DEAD_LETTERS_ONLY, Controller.Operation.MARK, "true");
        return controller
                .createTopics(
                        List.of(new Controller.NewTopic(name, 1, (short) -1, List.of(), CONFIGS)), false, TIMEOUT_MS)
                .thenCompose(results -> results.get(0).error() == ErrorCode.NONE
                        ? mark(
                                name,
                                Stream.concat(marks.stream(), Stream.of(only)).toList())
                        : CompletableFuture.completedFuture(
                                "it could not be created: " + results.get(0).message()));
    }

    private CompletionStage<String> mark(String name, List<ConfigOp> marks) {
        return controller
                .alterConfigs(
                        List.of(new Controller.ConfigChange(Controller.ResourceType.TOPIC, name, false, marks)), false)
                .thenApply(results -> Objects.requireNonNullElse(results.get(0).message(), "it is being prepared"));
    }
}
