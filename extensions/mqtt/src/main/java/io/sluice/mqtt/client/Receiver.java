/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.client;

import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.route.RefusedMessages;
import io.sluice.mqtt.state.Receipts;
import io.sluice.security.identity.UserText;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Stores the messages of one client, and acknowledges each when it is committed.
 *
 * <p>A persistent session commits a sequence number for a message with QoS 2 before it writes the record. If the client
 * sends the message again, through any node, it gets the same number, and the log recognises it.
 */
final class Receiver {
    /** A client of 3.1.1 is told no limit, so only this many messages of lost connections may be unresolved. */
    private static final int ATTEMPTS_MAX = 64;

    private final ClientSession session;
    private final NodeParts node;
    private final BitSet stored;
    private List<Receipts.Attempt> attempts;
    private UUID producer;
    private long nextSequence;

    Receiver(ClientSession session, Receipts saved) {
        this.session = session;
        this.node = session.node;
        this.stored = BitSet.valueOf(saved.stored().toLongArray());
        this.attempts = saved.attempts();
        this.producer = saved.producer();
        this.nextSequence = saved.nextSequence();
    }

    Receipts snapshot() {
        return producer == null
                ? Receipts.NONE
                : new Receipts(BitSet.valueOf(stored.toLongArray()), attempts, producer, nextSequence);
    }

    /** @param refusal null unless the message is refused already */
    void onPublish(int packetId, Message message, Reason refusal) {
        boolean numbered = message.qos() == 2 && (session.isPersistent() || !attempts.isEmpty());
        session.requests.add(numbered, message.weight(), done -> {
            if (message.qos() == 2 && stored.get(packetId)) {
                done.accept(() -> session.replies.pubRec(packetId, Reason.SUCCESS));
                return;
            }
            Consumer<Reason> answer = result -> done.accept(() -> answer(packetId, message, result));
            if (refusal == null) {
                store(packetId, message, numbered, result -> settle(message, result, answer));
            } else {
                settle(message, refusal, answer);
            }
        });
    }

    /** A client that can't be told of a refusal would send the message for ever, so it is acknowledged once it is kept. */
    private void settle(Message message, Reason result, Consumer<Reason> answer) {
        if (result.isFailure()) {
            node.metrics().refused.increment();
        }
        if (!result.isFailure() || result.code() == Reason.SERVER_UNAVAILABLE) {
            answer.accept(result);
            return;
        }
        node.metrics()
                .log
                .warn(
                        "message " + result.code(),
                        () -> "A message of the MQTT client " + UserText.quoted(message.clientId()) + " goes to "
                                + RefusedMessages.TOPIC + ": " + result.text());
        boolean canRefuse = session.isVersion5() && message.qos() > 0;
        node.publisher().keepRefused(message, result, node.thread(), kept -> answer.accept(canRefuse ? result : kept));
    }

    private void store(int packetId, Message message, boolean numbered, Consumer<Reason> result) {
        if (!session.rights.mayPublish(message.topic())) {
            result.accept(new Reason(
                    Reason.NOT_AUTHORIZED, "The user may not publish to " + UserText.quoted(message.topic()) + "."));
        } else if (message.retain() && !node.feed().admitsRetained(message)) {
            result.accept(ClientSession.RETAINED_FULL);
        } else if (numbered) {
            storeOnce(packetId, message, result);
        } else {
            if (message.qos() == 2) {
                // A repeat is answered after this write, whose failure ends the session.
                stored.set(packetId);
            }
            node.publisher().publish(message, node.thread(), result);
        }
    }

    private void storeOnce(int packetId, Message message, Consumer<Reason> result) {
        for (Receipts.Attempt earlier : attempts) {
            if (earlier.packetId() == packetId) {
                write(earlier, message, result);
                return;
            }
        }
        if (attempts.size() >= ATTEMPTS_MAX) {
            node.metrics().reached(MqttMetrics.Limit.RECEIVE);
            result.accept(new Reason(
                    Reason.QUOTA_EXCEEDED,
                    "Send the messages of earlier connections again, or start a clean session."));
            return;
        }
        // After a higher number of its producer, the log would take an unwritten attempt for a repeat.
        if (producer == null
                || attempts.stream().anyMatch(each -> each.producer().equals(producer))) {
            producer = node.producerIds().get();
            nextSequence = 0;
        }
        Receipts.Attempt attempt = new Receipts.Attempt(
                packetId, producer, nextSequence++, node.publisher().partitionOf(message));
        attempts = Stream.concat(attempts.stream(), Stream.of(attempt)).toList();
        session.commit(() -> write(attempt, message, result));
    }

    private void write(Receipts.Attempt attempt, Message message, Consumer<Reason> result) {
        node.publisher()
                .publishOnce(
                        message,
                        attempt.producer().toString(),
                        attempt.sequence(),
                        attempt.partition(),
                        node.thread(),
                        result);
    }

    private void answer(int packetId, Message message, Reason result) {
        if (result.code() == Reason.SERVER_UNAVAILABLE
                || (result.isFailure() && (message.qos() == 0 || !session.isVersion5()))) {
            session.close(result);
        } else if (message.qos() == 1) {
            session.replies.pubAck(packetId, result);
        } else if (message.qos() == 2 && result.isFailure()) {
            free(packetId, () -> session.replies.pubRec(packetId, result));
        } else if (message.qos() == 2) {
            forgetAttempt(packetId);
            stored.set(packetId);
            session.replies.pubRec(packetId, result);
        }
    }

    /** It does not wait in the queue, whose writes may need the room that it frees. */
    void onPubRel(int packetId) {
        boolean known = stored.get(packetId) || attempts.stream().anyMatch(each -> each.packetId() == packetId);
        Reason reason = known ? Reason.SUCCESS : Reason.of(Reason.PACKET_IDENTIFIER_NOT_FOUND);
        free(packetId, () -> session.replies.pubComp(packetId, reason));
    }

    /** The client may use the id again after the answer, and no later connection may then take it for a repeat. */
    private void free(int packetId, Runnable answer) {
        stored.clear(packetId);
        forgetAttempt(packetId);
        session.commit(answer);
    }

    private void forgetAttempt(int packetId) {
        if (!attempts.isEmpty()) {
            attempts = attempts.stream()
                    .filter(each -> each.packetId() != packetId)
                    .toList();
        }
    }
}
