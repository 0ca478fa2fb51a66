/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import akka.actor.typed.ActorRefResolver;
import io.sluice.actors.tree.Branch;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.membership.SaidOnce;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends envelopes from one relay to its counterparts on the other nodes. Delivery is not guaranteed. Thread-safe. */
public final class RelayLink {
    private static final Logger LOG = LoggerFactory.getLogger(RelayLink.class);

    final Branch parent;
    final Peers peers;
    final RelayLimits limits;
    final RelayMeters meters;
    final String name;
    private final String path;
    private final ActorRefResolver resolver;
    private final BiConsumer<Integer, Envelope.Single> sender;
    private final SaidOnce unknownSaid = new SaidOnce();
    private final SaidOnce largeSaid = new SaidOnce();

    /**
     * @param name what the requests are about, such as "group"; the same on all nodes
     * @param bundling runs the task that sends all waiting envelopes for a node as one message. If it is empty, each is sent
     *     at once, which keeps their order
     */
    public RelayLink(
            Branch parent,
            String name,
            Peers peers,
            RelayLimits limits,
            RelayMeters meters,
            Optional<Executor> bundling) {
        this.parent = parent;
        this.path = parent.pathOf(name + "-relay");
        this.name = name;
        this.peers = peers;
        this.limits = limits;
        this.meters = meters;
        this.resolver = ActorRefResolver.get(parent.system());
        this.sender = bundling.isPresent() ? new Batcher<>(bundling.get(), this::sendBundled)::add : this::tell;
    }

    String actorName() {
        return name + "-relay";
    }

    void send(int broker, Envelope.Single envelope) {
        sender.accept(broker, envelope);
    }

    void respond(int broker, long id, byte[] response) {
        int size = limits.messageBytes();
        if (response.length <= size) {
            send(broker, new Envelope.Answer(peers.self(), id, response));
            return;
        }
        for (int position = 0; position < response.length; position += size) {
            byte[] part = Arrays.copyOfRange(response, position, Math.min(response.length, position + size));
            tell(broker, new Envelope.Chunk(peers.self(), id, position, response.length, part));
        }
    }

    private void sendBundled(int broker, List<Envelope.Single> envelopes) {
        List<Envelope.Single> parts = new ArrayList<>();
        int bytes = 0;
        for (Envelope.Single envelope : envelopes) {
            int size = Envelope.Bundle.PART_OVERHEAD_BYTES + envelope.bytes().length;
            if (!parts.isEmpty() && bytes + size > limits.messageBytes()) {
                tell(broker, new Envelope.Bundle(parts));
                parts = new ArrayList<>();
                bytes = 0;
            }
            parts.add(envelope);
            bytes += size;
        }
        tell(broker, new Envelope.Bundle(parts));
    }

    private void tell(int broker, Envelope envelope) {
        peers.address(broker)
                .ifPresent(address -> resolver.resolveActorRef(address + path).tell(envelope));
    }

    /** Whether a request or response can be sent. One that is too large is counted and logged. */
    boolean fits(String subject, byte[] bytes, int chunks) {
        if (bytes.length <= chunks * limits.messageBytes()) {
            return true;
        }
        meters.tooLarge.increment();
        if (largeSaid.first(subject)) {
            LOG.warn(
                    "{} {}: a message of {} bytes is too large to forward to another node, {}{}={}",
                    name,
                    subject,
                    bytes.length,
                    chunks == 1 ? "" : chunks + " times ",
                    limits.messageBytesKey(),
                    limits.messageBytes());
        }
        return false;
    }

    void reportUnknown(int broker, RuntimeException unknown) {
        if (unknownSaid.first(broker + " " + unknown.getMessage())) {
            LOG.warn(
                    "ignoring {} messages from broker {} that this release does not support: {}",
                    name,
                    broker,
                    unknown.getMessage());
        }
    }
}
