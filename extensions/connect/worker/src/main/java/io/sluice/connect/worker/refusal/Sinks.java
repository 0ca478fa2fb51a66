/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.refusal;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.errors.NotFoundException;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.TargetState;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.slf4j.LoggerFactory;

/** Acts on the refused records of the sinks that this worker has. Thread-safe. */
public final class Sinks {
    /** The herder, which is all that a route is given. */
    public interface Owner {
        Sinks sinks();
    }

    private final Worker worker;
    private final ConfigBackingStore configs;
    private final RestClient client;
    private final UnaryOperator<String> redaction;
    private final Map<String, RedeliveryJob> jobs = new HashMap<>();

    public Sinks(Worker worker, ConfigBackingStore configs, RestClient client, UnaryOperator<String> redaction) {
        this.worker = worker;
        this.configs = configs;
        this.client = client;
        this.redaction = redaction;
    }

    static Sinks of(Herder herder) {
        return ((Owner) herder).sinks();
    }

    /** For any connector that starts. It gets no tasks meanwhile, so a redelivery cannot overwrite what they write. */
    public void prepareStart(String connector) {
        RedeliveryJob job;
        synchronized (this) {
            job = jobs.get(connector);
        }
        if (job != null) {
            job.awaitEnd();
        }
        createDeadLetterTopic(connector);
    }

    /** If this fails, the tasks try it too, and show the cause. */
    private void createDeadLetterTopic(String connector) {
        try {
            DeadLetterTopic topic = new DeadLetterTopic(worker.config(), stored().connectorConfig(connector));
            if (!topic.name().isEmpty() && worker.isSinkConnector(connector)) {
                topic.createIfMissing();
            }
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(Sinks.class)
                    .info("The dead-letter topic of {} was not created: {}", connector, e.toString());
        }
    }

    /** Returns the running job if there is one, so that a request can be repeated. */
    synchronized RedeliveryJob redeliver(String connector, boolean force, Runnable afterwards) {
        jobs.entrySet().removeIf(job -> job.getValue().hasEnded() && !stored().contains(job.getKey()));
        if (!isRedelivering(connector)) {
            RedeliveryJob job = new RedeliveryJob(this, connector, ownTopic(connector));
            if (!isStoppedHere(connector)) {
                throw new BadRequestException("Stop the connector " + connector + " first");
            }
            jobs.put(connector, job);
            job.start(force, afterwards);
        }
        return jobs.get(connector);
    }

    synchronized RedeliveryJob lastJob(String connector) {
        if (!jobs.containsKey(connector)) {
            throw new NotFoundException("The worker knows no redelivery of " + connector
                    + ". If the worker has restarted, begin it again: nothing is written twice");
        }
        return jobs.get(connector);
    }

    long dismiss(String connector) {
        if (isRedelivering(connector)) {
            throw new BadRequestException("Wait for the end of the redelivery of " + connector);
        }
        DeadLetterTopic topic = ownTopic(connector);
        try {
            return topic.empty();
        } catch (CompletionException e) {
            throw new BadRequestException("The topic " + topic.name() + " can't be emptied. " + topic.explain(e));
        }
    }

    boolean isStoppedHere(String connector) {
        return worker.connectorNames().contains(connector) && stored().targetState(connector) == TargetState.STOPPED;
    }

    private synchronized boolean isRedelivering(String connector) {
        return jobs.containsKey(connector) && !jobs.get(connector).hasEnded();
    }

    /** Records can only be deleted from the start of a topic, which would take those of another connector too. */
    private DeadLetterTopic ownTopic(String connector) {
        ClusterConfigState stored = stored();
        DeadLetterTopic topic = new DeadLetterTopic(worker.config(), stored.connectorConfig(connector));
        if (topic.name().isEmpty()) {
            throw new BadRequestException("The connector " + connector + " has no dead-letter topic");
        }
        for (String other : stored.connectors()) {
            String name = new DeadLetterTopic(worker.config(), stored.rawConnectorConfig(other)).name();
            if (name.equals(topic.name()) && !other.equals(connector)) {
                throw new BadRequestException("The connector " + other + " uses the topic " + name
                        + " too. Give each its own errors.deadletterqueue.topic.name");
            }
        }
        return topic;
    }

    ClusterConfigState stored() {
        return configs.snapshot();
    }

    Worker worker() {
        return worker;
    }

    RestClient client() {
        return client;
    }

    String hide(String text) {
        return redaction.apply(text);
    }
}
