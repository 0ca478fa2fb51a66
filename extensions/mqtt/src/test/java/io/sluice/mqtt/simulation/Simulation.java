/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.simulation;

import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.session.Owner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One run: some seconds of faults, a calm in which all that is owed must arrive, and the last wills. */
final class Simulation {
    private static final int FAULTY_MS = 8_000;

    final Scheduler time;
    final Mistake mistake;
    final MqttMetrics metrics = new MqttMetrics((partition, records) -> {});
    final List<SimulatedNode> nodes = new ArrayList<>();
    final List<ModelClient> clients = new ArrayList<>();
    final Map<Owner, SimulatedConnection> connections = new HashMap<>();
    final SimulatedLog log;
    final SimulatedCoordinator coordinator;

    private final List<Publication> publications = new ArrayList<>();
    private long lastId;

    /** @param trace null for none */
    Simulation(long seed, Mistake mistake, List<String> trace) {
        this.time = new Scheduler(seed, trace);
        this.mistake = mistake;
        this.log = new SimulatedLog(this);
        for (int left = 2 + time.below(2); left > 0; left--) {
            nodes.add(new SimulatedNode(this, nodes.size()));
        }
        this.coordinator = new SimulatedCoordinator(this);
        for (int left = 2 + time.below(2); left > 0; left--) {
            clients.add(new ModelClient(this, "c" + clients.size()));
        }
    }

    long nextId() {
        return ++lastId;
    }

    Publication newPublication(String topic, int qos, String clientId) {
        boolean retain = time.below(4) == 0;
        Long expirySeconds = time.below(6) == 0 ? Long.valueOf(1 + time.below(2)) : null;
        Publication publication = new Publication(publications.size(), topic, qos, clientId, retain, expirySeconds);
        publications.add(publication);
        return publication;
    }

    Publication publicationOf(Message message) {
        return publications.get(ByteBuffer.wrap(message.payload()).getInt());
    }

    void run() {
        for (int left = time.below(4); left > 0; left--) {
            time.after(time.below(FAULTY_MS), coordinator::fail);
        }
        for (int left = time.below(3); left > 0; left--) {
            time.after(time.below(FAULTY_MS), () -> restart(time.oneOf(nodes)));
        }
        time.runFor(FAULTY_MS);
        time.faulty = false;
        time.runFor(2L * Scheduler.SLOW_MS);
        for (int seconds = 0; !isSettled(); seconds++) {
            Violation.unless(seconds < 30, "the clients still wait", clients);
            time.runFor(1_000);
        }
        List<Runnable> checks = clients.stream().map(ModelClient::finish).toList();
        time.runFor(3_500);
        checks.forEach(Runnable::run);
        long lasting = clients.stream()
                .filter(client -> client.expirySeconds > ModelClient.SHORT_EXPIRY_SECONDS)
                .count();
        Violation.unless(metrics.sessions.sum() == lasting, "a wrong number of sessions is left", metrics.sessions);
    }

    private boolean isSettled() {
        return clients.stream().allMatch(ModelClient::isSettled)
                && connections.values().stream()
                                .filter(each -> each.node.alive && !each.hasEnded())
                                .count()
                        == clients.size();
    }

    private void restart(SimulatedNode node) {
        time.note(node.process, "dies", "");
        node.alive = false;
        nodes.set(node.process.node(), new SimulatedNode(this, node.process.node()));
        coordinator.onDeath(node);
        for (ModelClient client : clients) {
            if (client.connection != null && !client.connection.node.alive) {
                client.connection.close(Reason.of(Reason.SERVER_SHUTTING_DOWN));
            }
        }
    }
}
