/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.validation;

import io.sluice.actors.partition.AppendValidator;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.node.TopicValidation;
import io.sluice.node.metrics.Meters;
import io.sluice.registry.store.NodeSchemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Gives a validator to each partition whose topic settings ask for one. */
public final class SchemaValidation implements TopicValidation {
    static final String TIMEOUT = "sluice.validation.timeout.ms";

    private final PartitionValidator.Shared shared;

    public SchemaValidation(Node node, ServiceContext context, NodeSchemas schemas) {
        shared = new PartitionValidator.Shared(
                schemas, pool(), node.settings().intValue(TIMEOUT), new LongAdder(), new LongAdder(), new LongAdder());
        Meters meters = context.meters();
        meters.counter("schemas.validation.invalid", "records that failed validation", shared.invalid());
        meters.counter(
                "schemas.validation.waits",
                "appends that waited for the node to catch up with the registry",
                shared.waits());
        meters.counter(
                "schemas.validation.undecided",
                "appends that got a retriable error instead of a verdict",
                shared.undecided());
    }

    /** Producers must not delay registrations, so this is not the registry's pool. A partition queues one task at a time. */
    private static Executor pool() {
        int threads = Runtime.getRuntime().availableProcessors();
        var pool = new ThreadPoolExecutor(threads, threads, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "sluice-validation");
            thread.setDaemon(true);
            return thread;
        });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public Optional<AppendValidator> validator(TopicInfo topic) {
        List<FieldRule> rules = new ArrayList<>();
        if (isOn(topic, "confluent.key.schema.validation")) {
            rules.add(new FieldRule(topic, true));
        }
        if (isOn(topic, "confluent.value.schema.validation")) {
            rules.add(new FieldRule(topic, false));
        }
        return rules.isEmpty()
                ? Optional.empty()
                : Optional.of(new PartitionValidator(shared, rules, isOn(topic, "sluice.schema.validation.content")));
    }

    private static boolean isOn(TopicInfo topic, String setting) {
        return Boolean.parseBoolean(topic.configs().get(setting));
    }
}
