/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.actors.coordinator.Deadlines;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.state.OffsetRanges;
import io.sluice.mqtt.state.SessionState;
import io.sluice.node.retention.Need;
import io.sluice.security.identity.UserText;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A session in its coordinator's memory. */
final class StoredSession {
    /**
     * A will that must be published.
     *
     * @param topic that its route had when it became due
     */
    record DueWill(String topic, long number) {}

    /** A connection that waits for the previous one to end, or for its will. */
    record Successor(SessionRequest.Connect request, Consumer<SessionResponse> reply) {}

    final String clientId;
    Client client;
    /** Null while it is offline. */
    Owner owner;
    /** When the owner came or left. */
    long sinceMs;

    long expirySeconds;
    /** Whether the owner has found an earlier session. */
    boolean resumed;
    /** Of the owner's latest state. */
    long version;
    /** Null for none. */
    Will will;
    /** Null until the will is due. */
    DueWill dueWill;

    SessionState state = SessionState.EMPTY;
    /** Has no empty ranges. */
    Map<PartitionId, OffsetRanges> backlog = Map.of();

    /** Not stored; usually null. */
    Successor successor;
    /** Not stored; null until it is needed. */
    Deadlines.Timer timer;

    StoredSession(String clientId) {
        this.clientId = clientId;
    }

    boolean isSuccessor(Owner connection) {
        return successor != null && successor.request().owner().equals(connection);
    }

    /** Zero needs no clock, which may be behind that of the previous coordinator. */
    boolean isOfflineFor(long seconds, long nowMs) {
        return owner == null && (seconds == 0 || nowMs >= sinceMs + seconds * 1000);
    }

    Stream<Need> needs() {
        Stream<Need> waiting = backlog.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> need(each.getKey(), each.getValue().first()));
        Stream<Need> sent = state.inFlight().stream()
                .filter(each -> !each.released() && each.retainedTopic() == null)
                .map(each -> need(each.partition(), each.offset()));
        return Stream.concat(waiting, sent);
    }

    private Need need(PartitionId partition, long offset) {
        return new Need(partition.key(), offset, "the MQTT session " + UserText.quoted(clientId));
    }

    ClientSummary summary() {
        return new ClientSummary(
                clientId,
                client.login().principal().toString(),
                owner == null ? -1 : owner.process().node(),
                client.login().address().getHostAddress(),
                client.login().listener(),
                client.version(),
                sinceMs,
                expirySeconds,
                expirySeconds == 0 ? -1 : state.subscriptions().size(),
                hasWaiting(),
                will != null);
    }

    boolean hasWaiting() {
        return !backlog.isEmpty() || !state.inFlight().isEmpty();
    }
}
