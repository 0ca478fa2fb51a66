/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import akka.actor.typed.ActorSystem;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.metadata.MetadataImage.Endpoint;
import io.sluice.log.file.DiskReserve;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A running node: what protocols see ({@link Node}), and its life. */
public interface SluiceNode extends Node {
    /** A host and a port. */
    record Address(String host, int port) {}

    /**
     * Enters the cluster (without seeds, one of its own), follows its metadata, opens the replicas that are here. Completes when all of them lead,
     * follow or have failed, or with a {@link StartupException}; the node is stopped then. Call it once.
     *
     * @param replicas where other nodes reach this one's Kafka listener, which listens by now
     * @param clients what is registered as this broker's Kafka address
     */
    default CompletionStage<Void> enter(Address replicas, Address clients) {
        return enter(replicas, List.of(first(clients.host(), clients.port())));
    }

    /**
     * The same for a broker with several listeners.
     *
     * @param clients where clients reach each listener, the first one first
     */
    CompletionStage<Void> enter(Address replicas, List<Endpoint> clients);

    private Endpoint first(String host, int port) {
        return new Endpoint(settings().listeners().get(0).name(), host, port);
    }

    /** How this node is now: any thread, at any time from its opening on. */
    Health health();

    /** The space that is held back on the disk of the data directory. */
    DiskReserve diskReserve();

    /** Tells the other nodes where this one serves HTTP, as clients reach it. */
    void servesHttp(Address address);

    /** What the node runs on, for protocols that are made of Akka themselves. It is gone when the node has stopped. */
    ActorSystem<?> actorSystem();

    /** Where Akka remoting listens: {@code host:port}. */
    String akkaAddress();

    /** Registers this broker's Kafka address, where it was not known before the start (port 0). Completes when the metadata has it. */
    default CompletionStage<Void> advertise(String host, int port) {
        return advertise(List.of(first(host, port)));
    }

    /** Registers the addresses of all listeners, the first one first. In a cluster below level 2 the others follow when the level rises. */
    CompletionStage<Void> advertise(List<Endpoint> clients);

    /** Completes when the node has stopped, also if it did so by itself: a node that can't go on says why in its log. */
    CompletionStage<Void> whenStopped();

    /**
     * Drains the services. Then it has other brokers lead what this one leads, as far as they can; clients are served meanwhile. Completes when nothing is left that could be
     * handed over, or after some seconds. To be called before the listeners close.
     */
    CompletionStage<Void> handOver();

    /** Closes the logs cleanly, and completes when no thread, file or port of the node is left. Any number of calls. */
    CompletionStage<Void> stop();
}
