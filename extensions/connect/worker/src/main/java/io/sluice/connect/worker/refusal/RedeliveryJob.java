/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.refusal;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a task of a stopped sink deliver its refused records again, on a thread of its own. A plugin shares only the
 * JDK's and Kafka's types with the worker, so the task's method is found by its name.
 */
final class RedeliveryJob {
    private static final Logger LOG = LoggerFactory.getLogger(RedeliveryJob.class);
    private static final long ANSWER_WAIT_MS = 2_000;

    private final Sinks sinks;
    private final String connector;
    private final DeadLetterTopic topic;
    private final Class<? extends Task> taskClass;
    private final Method redeliver;
    private final CompletableFuture<Map<String, Object>> end = new CompletableFuture<>();
    private volatile Map<String, Long> counts = Map.of();

    RedeliveryJob(Sinks sinks, String connector, DeadLetterTopic topic) {
        this.sinks = sinks;
        this.connector = connector;
        this.topic = topic;
        String type = topic.settings().get("connector.class");
        try {
            taskClass = sinks.worker().getPlugins().newConnector(type).taskClass();
            redeliver = taskClass.getMethod(
                    "redeliver",
                    Map.class,
                    boolean.class,
                    Function.class,
                    Function.class,
                    UnaryOperator.class,
                    Consumer.class);
        } catch (NoSuchMethodException e) {
            throw new BadRequestException(
                    "Only Sluice's own sinks for databases and indexes deliver records again. Those of " + connector
                            + " are in the topic " + topic.name());
        }
    }

    /** @param afterwards runs whether or not the job succeeds */
    void start(boolean force, Runnable afterwards) {
        Executor ownThread = work -> {
            Thread thread = new Thread(work, "redelivery-" + connector);
            thread.setContextClassLoader(taskClass.getClassLoader());
            thread.setDaemon(true);
            thread.start();
        };
        CompletionStage<Void> work = CompletableFuture.runAsync(() -> run(force), ownThread);
        work.whenComplete((done, failure) -> afterwards.run()).whenComplete((done, failure) -> {
            end.complete(
                    failure == null
                            ? Map.of("state", "DONE")
                            : Map.of("state", "FAILED", "error", sinks.hide(topic.explain(failure))));
            LOG.info("The redelivery of {} has ended: {}", connector, counts, failure);
        });
    }

    boolean hasEnded() {
        return end.isDone();
    }

    /** A job ends after its batch once the connector is no longer stopped. */
    void awaitEnd() {
        if (!hasEnded()) {
            LOG.info("The connector {} starts after the end of its redelivery", connector);
            end.join();
        }
    }

    /** Waits a moment for the end, so that clients need no pause between their requests. */
    Map<String, Object> status() {
        Map<String, Object> status = new LinkedHashMap<>(end.copy()
                .completeOnTimeout(Map.of("state", "RUNNING"), ANSWER_WAIT_MS, TimeUnit.MILLISECONDS)
                .join());
        status.putAll(counts);
        return status;
    }

    private void run(boolean force) {
        Function<String, Map<String, Object>> clients = topic::client;
        UnaryOperator<String> hide = sinks::hide;
        Consumer<Map<String, Long>> checkpoint = now -> {
            counts = now;
            if (!sinks.isStoppedHere(connector)) {
                throw new ConnectException("The connector was started, deleted or moved during the redelivery");
            }
        };
        try (RecordConversion conversion = new RecordConversion(sinks.worker(), connector, topic.settings())) {
            Task task = taskClass.getConstructor().newInstance();
            redeliver.invoke(task, topic.settings(), force, clients, conversion, hide, checkpoint);
        } catch (ReflectiveOperationException | IOException e) {
            throw new CompletionException(e);
        }
    }
}
