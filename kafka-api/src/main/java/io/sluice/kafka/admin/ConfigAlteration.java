/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.config.ConfigChanges;
import io.sluice.cluster.config.ConfigResolver;
import io.sluice.cluster.config.IneffectiveSettings;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.ConfigResult;
import io.sluice.cluster.metadata.Controller.Operation;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.LossReport;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.kafka.api.ConfigResourceType;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.group.ForeignSettings;
import io.sluice.node.lag.GroupLags;
import io.sluice.node.notice.DamagedRanges;
import io.sluice.node.notice.Notice;
import io.sluice.node.retention.Holdup;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConnectionLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What AlterConfigs and IncrementalAlterConfigs have in common: each resource of a request is changed as a whole or not at all, and by itself. */
final class ConfigAlteration {
    private final Node node;
    private final ConfigChanges rules;
    private final ConfigResolver resolver;

    ConfigAlteration(Node node) {
        this.node = node;
        this.rules = new ConfigChanges(node.settings());
        this.resolver = new ConfigResolver(node.settings());
    }

    /** A resource of a request. */
    record Resource(byte type, String name) {}

    /**
     * What a request wants of one resource.
     *
     * @param malformed what is wrong with the request itself; null if nothing is
     */
    record Wanted(Resource resource, boolean replaceAll, List<ConfigOp> ops, String malformed) {}

    /** What became of it. */
    record Answer(Resource resource, ErrorCode error, String message) {}

    /** Answers in the order of the request. */
    CompletionStage<List<Answer>> apply(RequestContext context, List<Wanted> request, boolean validateOnly) {
        Map<Resource, Answer> answers = new LinkedHashMap<>();
        Map<Resource, ConfigChange> changes = new HashMap<>();
        MetadataImage image = node.metadata();
        for (Wanted written : request) {
            Wanted wanted = withoutPlaceholders(image, written);
            Resource resource = wanted.resource();
            if (answers.containsKey(resource)) {
                changes.remove(resource);
                answers.put(
                        resource,
                        new Answer(resource, ErrorCode.INVALID_REQUEST, "The resource appears more than once"));
                continue;
            }
            Answer answer = check(image, wanted);
            answers.put(resource, answer);
            if (answer.error() == ErrorCode.NONE) {
                changes.put(resource, change(wanted));
            }
        }
        List<Resource> groups = changes.keySet().stream()
                .filter(resource -> resource.type() == ConfigResourceType.GROUP)
                .toList();
        return GroupLags.all(groups.stream()
                        .map(group -> ForeignSettings.problem(node, changes.get(group)))
                        .toList())
                .thenCompose(problems -> {
                    for (int i = 0; i < groups.size(); i++) {
                        Resource group = groups.get(i);
                        problems.get(i).ifPresent(problem -> {
                            changes.remove(group);
                            answers.put(group, new Answer(group, ErrorCode.INVALID_CONFIG, problem));
                        });
                    }
                    return submit(context, answers, changes, validateOnly);
                });
    }

    private CompletionStage<List<Answer>> submit(
            RequestContext context,
            Map<Resource, Answer> answers,
            Map<Resource, ConfigChange> changes,
            boolean validateOnly) {
        if (changes.isEmpty()) {
            return CompletableFuture.completedFuture(List.copyOf(answers.values()));
        }
        return node.controller()
                .alterConfigs(List.copyOf(changes.values()), validateOnly)
                .thenApply(results -> {
                    if (!validateOnly) {
                        results.forEach(result -> report(context, result.error(), changes.get(resource(result))));
                    }
                    return merged(answers, results);
                });
    }

    /**
     * Tools write a whole description back. That of a broker has null for secrets and for keys without a value, and a
     * warning that is no setting.
     */
    private Wanted withoutPlaceholders(MetadataImage image, Wanted wanted) {
        if (wanted.resource().type() != ConfigResourceType.BROKER) {
            return wanted;
        }
        List<ConfigOp> ops = wanted.ops().stream()
                .filter(op -> op.operation() != Operation.SET || !isPlaceholder(image, op))
                .toList();
        return new Wanted(wanted.resource(), wanted.replaceAll(), ops, wanted.malformed());
    }

    private boolean isPlaceholder(MetadataImage image, ConfigOp op) {
        return op.key().equals(DescribeConfigsHandler.EXPOSURE)
                || op.key().equals(DescribeConfigsHandler.HTTP_URL)
                || op.key().equals(DescribeConfigsHandler.DISK_FULL)
                || op.key().equals(LossReport.KEY)
                || op.key().equals(Holdup.KEY)
                || op.key().equals(Notice.KEY)
                || op.key().equals(DamagedRanges.KEY)
                || (op.value() == null
                        && ConfigCatalog.BROKER.find(op.key()).isPresent()
                        && resolver.brokerKey(image, op.key()).value() == null);
    }

    private void report(RequestContext context, ErrorCode error, ConfigChange change) {
        ChangeAudit.write(context, error, summary(change));
        if (error != ErrorCode.NONE) {
            return;
        }
        Map<String, String> set = IneffectiveSettings.setBy(change.ops());
        if (change.type() == ResourceType.BROKER) {
            logIneffective(context, "the brokers", IneffectiveSettings.ofBroker(set, node.settings()));
        } else if (change.type() == ResourceType.TOPIC) {
            node.metadata().topic(change.name()).ifPresent(topic -> logIneffective(context, topic, set));
        }
    }

    static void logIneffective(RequestContext context, TopicInfo topic, Map<String, String> set) {
        logIneffective(
                context,
                "the topic " + topic.name(),
                IneffectiveSettings.ofTopic(set, IneffectiveSettings.replicasOf(topic)));
    }

    private static void logIneffective(RequestContext context, String resource, Map<String, String> problems) {
        problems.forEach((key, problem) ->
                context.access().refusals().warn(key, () -> "Accepting a setting of " + resource + ": " + problem));
    }

    /** Omits the values, which may be secret. */
    private static String summary(ConfigChange change) {
        return change.type() + " " + change.name() + (change.replaceAll() ? ": replace all with " : ": ")
                + change.ops().stream()
                        .map(op -> op.operation() + " " + op.key())
                        .toList();
    }

    private Answer check(MetadataImage image, Wanted wanted) {
        Resource resource = wanted.resource();
        if (wanted.malformed() != null) {
            return new Answer(resource, ErrorCode.INVALID_REQUEST, wanted.malformed());
        }
        for (ConfigOp op : wanted.ops()) {
            if (op.operation() != Operation.DELETE && op.value() == null) {
                return new Answer(resource, ErrorCode.INVALID_REQUEST, op.key() + ": has no value");
            }
        }
        return switch (resource.type()) {
            case ConfigResourceType.TOPIC -> topic(image, wanted);
            case ConfigResourceType.BROKER -> broker(image, wanted);
            case ConfigResourceType.GROUP -> group(image, wanted);
            case ConfigResourceType.BROKER_LOGGER ->
                new Answer(
                        resource, ErrorCode.INVALID_REQUEST, "Log levels can't be changed through the Kafka protocol");
            case ConfigResourceType.CLIENT_METRICS ->
                new Answer(resource, ErrorCode.INVALID_REQUEST, "Client metrics are not supported yet");
            default -> new Answer(resource, ErrorCode.INVALID_REQUEST, "Unknown resource type: " + resource.type());
        };
    }

    private Answer topic(MetadataImage image, Wanted wanted) {
        Resource resource = wanted.resource();
        Optional<String> problem = TopicNames.violation(resource.name());
        if (problem.isPresent()) {
            return new Answer(resource, ErrorCode.INVALID_TOPIC_EXCEPTION, problem.get());
        }
        Optional<TopicInfo> topic = image.topic(resource.name());
        if (topic.isEmpty()) {
            return new Answer(
                    resource, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Topic " + resource.name() + " does not exist");
        }
        return answer(resource, rules.in(image).topic(topic.get().configs(), wanted.replaceAll(), wanted.ops()));
    }

    private Answer group(MetadataImage image, Wanted wanted) {
        Resource resource = wanted.resource();
        if (resource.name().isEmpty()) {
            return new Answer(resource, ErrorCode.INVALID_REQUEST, "A group's name must not be empty");
        }
        return answer(
                resource, rules.in(image).group(image.groupConfig(resource.name()), wanted.replaceAll(), wanted.ops()));
    }

    private Answer broker(MetadataImage image, Wanted wanted) {
        Resource resource = wanted.resource();
        Integer id = null;
        if (!resource.name().isEmpty()) {
            try {
                id = Integer.valueOf(resource.name());
            } catch (NumberFormatException e) {
                return new Answer(
                        resource,
                        ErrorCode.INVALID_REQUEST,
                        "The name of a broker must be its number, not '" + resource.name() + "'");
            }
            if (!image.brokers().containsKey(id)) {
                return new Answer(resource, ErrorCode.INVALID_REQUEST, "Broker " + id + " does not exist");
            }
        }
        var outcome = rules.in(image).broker(image.brokerConfig(id), wanted.replaceAll(), wanted.ops());
        Optional<String> lockout = outcome.configs() == null ? Optional.empty() : lockout(image, id, outcome.configs());
        return lockout.isPresent()
                ? new Answer(resource, ErrorCode.INVALID_CONFIG, lockout.get())
                : answer(resource, outcome);
    }

    /** A change outlives a restart and overrides the file, so only a client could take it back. */
    private Optional<String> lockout(MetadataImage image, Integer broker, Map<String, String> changed) {
        ConnectionLimits limits = broker == null
                ? new ConnectionLimits(node.settings(), image.brokerConfig(node.id()), changed)
                : new ConnectionLimits(node.settings(), changed, image.brokerConfig(null));
        return limits.lockout()
                .map(limit -> limit + ": the broker would admit no connection, so nobody could undo this;"
                        + " leave room for an administrator");
    }

    private static Answer answer(Resource resource, ConfigChanges.Outcome outcome) {
        return new Answer(resource, outcome.error(), outcome.message());
    }

    /** Repeating what a broker was started with is no change, and the controller is not asked for it. */
    private ConfigChange change(Wanted wanted) {
        ResourceType type = switch (wanted.resource().type()) {
            case ConfigResourceType.TOPIC -> ResourceType.TOPIC;
            case ConfigResourceType.GROUP -> ResourceType.GROUP;
            default -> ResourceType.BROKER;
        };
        List<ConfigOp> ops = type != ResourceType.BROKER
                ? wanted.ops()
                : wanted.ops().stream()
                        .filter(op -> ConfigChanges.isDynamic(op.key()))
                        .toList();
        return new ConfigChange(type, wanted.resource().name(), wanted.replaceAll(), ops);
    }

    private static List<Answer> merged(Map<Resource, Answer> answers, List<ConfigResult> results) {
        for (ConfigResult result : results) {
            Resource resource = resource(result);
            answers.put(resource, new Answer(resource, result.error(), result.message()));
        }
        return new ArrayList<>(answers.values());
    }

    private static Resource resource(ConfigResult result) {
        byte type = switch (result.type()) {
            case TOPIC -> ConfigResourceType.TOPIC;
            case GROUP -> ConfigResourceType.GROUP;
            case BROKER -> ConfigResourceType.BROKER;
        };
        return new Resource(type, result.name());
    }

    /** An operation by its number on the wire; null if there is none of that number. */
    static Operation operation(byte number) {
        return switch (number) {
            case 0 -> Operation.SET;
            case 1 -> Operation.DELETE;
            case 2 -> Operation.APPEND;
            case 3 -> Operation.SUBTRACT;
            default -> null;
        };
    }
}
