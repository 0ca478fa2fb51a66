/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Version.V3_1_1;
import static io.sluice.testing.mqtt.Version.V5;

import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.Publish;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Subscribe;
import io.sluice.testing.mqtt.Version;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Random steps of four clients, and a transcript of what a broker answers and delivers. The steps depend only on the seed.
 *
 * <p>It leaves out what the standards leave open:
 *
 * <ul>
 *   <li>How many copies a client with overlapping filters gets. A client first gives up the filters that would overlap.
 *   <li>The order of different topics, and of different QoS. The messages of a step are sorted by both.
 *   <li>Whether messages with QoS 0 wait for an offline session.
 *   <li>Packet ids, and the code 0x10 of PUBACK. DUP depends on when a broker notices that a connection is lost.
 * </ul>
 *
 * <p>It also avoids what Mosquitto 2.0.11 gets wrong. {@link ConformanceIT} tests Sluice against the standards.
 *
 * <ul>
 *   <li>It omits the will of a persistent session that is taken over and resumed.
 *   <li>It sends a client its own retained messages in spite of No Local.
 *   <li>It keeps No Local and Retain As Published of a subscription that is replaced.
 * </ul>
 */
final class Scenario {
    private static final int STEPS = 80;
    private static final List<String> TOPICS = List.of("a", "a/x", "a/y", "a/x/1", "b", "b/x", "b/", "/x");
    private static final List<String> FILTERS =
            List.of("#", "+", "+/+", "+/x", "a/#", "a/+", "a/x/#", "a/x", "b/#", "b/+", "b", "/+");
    private static final List<Integer> LASTING_FLAGS = List.of(0, Subscribe.RETAIN_AS_PUBLISHED, Subscribe.NO_LOCAL);
    private static final List<Integer> RETAIN_HANDLING =
            List.of(0, 0, Subscribe.RETAINED_IF_NEW, Subscribe.NO_RETAINED);

    private final Random random;
    private final InetSocketAddress address;
    private final String root;
    private final List<Client> clients = new ArrayList<>();
    private final List<String> transcript = new ArrayList<>();
    private int numbers;

    private static final class Client {
        final String id;
        final Version version;

        /** The flags that each filter keeps when it is replaced. */
        final Map<String, Integer> filters = new TreeMap<>();

        /** Null while it is offline. */
        RawMqtt connection;

        boolean persistent;

        /** Null if it has no will. */
        Message will;

        Client(String id, Version version) {
            this.id = id;
            this.version = version;
        }
    }

    private record Message(String topic, String payload, int qos, boolean retain) {
        Publish toPublish() {
            Publish publish = Publish.message(topic, payload).qos(qos);
            publish.with(Property.CONTENT_TYPE, "text/plain")
                    .userProperty("z", payload)
                    .userProperty("a", "1");
            return retain ? publish.retain() : publish;
        }
    }

    private Scenario(long seed, InetSocketAddress address) {
        // The first numbers of Random are alike for neighbouring seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.address = address;
        this.root = "s" + seed;
        for (Version version : List.of(V3_1_1, V5, V3_1_1, V5)) {
            clients.add(new Client(root + "-" + clients.size() + "-" + version, version));
        }
    }

    static List<String> run(long seed, InetSocketAddress address) {
        Scenario scenario = new Scenario(seed, address);
        try {
            for (int step = 0; step < STEPS; step++) {
                scenario.step(scenario.pick(scenario.clients));
            }
            scenario.clients.stream()
                    .filter(each -> each.connection == null)
                    .forEach(each -> scenario.connect(each, true));
            return scenario.transcript;
        } catch (AssertionError e) {
            throw new AssertionError(address + " failed after\n" + String.join("\n", scenario.transcript), e);
        } finally {
            scenario.clients.stream().filter(each -> each.connection != null).forEach(each -> each.connection.close());
        }
    }

    private void step(Client client) {
        int choice = random.nextInt(20);
        if (client.connection == null || choice == 0) {
            connect(client, random.nextInt(4) > 0 && (client.will == null || !client.persistent));
        } else if (choice < 3) {
            disconnect(client);
        } else if (choice < 5) {
            loseConnection(client);
        } else if (choice < 6) {
            unsubscribe(client, pick(FILTERS));
        } else if (choice < 11 || client.filters.isEmpty()) {
            subscribe(client, pick(FILTERS));
        } else {
            Message message = message(random.nextInt(8) == 0 ? "" : "m" + ++numbers);
            note(client, "publishes " + message);
            client.connection.publish(message.toPublish());
        }
        // The marker of the acting client follows its message, even one with QoS 0.
        collect(client, 0);
        clients.stream().filter(each -> each != client).forEach(each -> collect(each, 0));
    }

    /** Takes the session over if the client is connected. */
    private void connect(Client client, boolean persistent) {
        RawMqtt previous = client.connection;
        Message previousWill = client.will;
        if (!persistent || !client.persistent) {
            client.filters.clear();
        }
        client.persistent = persistent;
        client.will = random.nextBoolean() ? message("will" + ++numbers) : null;
        Connect connect = persistent ? Connect.client(client.id).persistent() : Connect.client(client.id);
        if (client.will != null) {
            connect.will(client.will.toPublish());
        }
        note(
                client,
                (previous == null ? "connects" : "takes over") + ", persistent " + persistent + ", will "
                        + client.will);
        awaitWill(
                previousWill,
                () -> client.connection = RawMqtt.open(address, client.version).connect(connect));
        if (previous != null) {
            previous.untilClosed();
        }
        note(client, "has a session: " + client.connection.connAck().sessionPresent());
        client.connection.subscribe(markerTopic(client), 1);
        collect(client, 1);
    }

    private void disconnect(Client client) {
        note(client, "disconnects");
        client.connection.disconnect();
        client.connection = null;
        client.will = null;
    }

    private void loseConnection(Client client) {
        note(client, "loses its connection");
        awaitWill(client.will, client.connection::close);
        client.connection = null;
        client.will = null;
    }

    private void awaitWill(Message will, Runnable cause) {
        if (will == null) {
            cause.run();
            return;
        }
        try (RawMqtt watcher = RawMqtt.open(address, V5)) {
            watcher.connect(Connect.client("")).subscribe(will.topic(), Subscribe.NO_RETAINED);
            cause.run();
            watcher.receiveUntil(will.payload());
        }
    }

    private void subscribe(Client client, String filter) {
        List.copyOf(client.filters.keySet()).stream()
                .filter(other -> !other.equals(filter) && overlap(filter, other))
                .forEach(other -> unsubscribe(client, other));
        int options = random.nextInt(3);
        if (client.version == V5) {
            options |= client.filters.computeIfAbsent(filter, added -> pick(LASTING_FLAGS));
            options |= (options & Subscribe.NO_LOCAL) != 0 ? Subscribe.NO_RETAINED : pick(RETAIN_HANDLING);
        }
        client.filters.putIfAbsent(filter, 0);
        Packet subAck = client.connection.subscribe(
                Subscribe.filter(root + "/" + filter, options).with(Property.SUBSCRIPTION_ID, ++numbers));
        note(client, "subscribes to %s with 0x%02x: %s".formatted(filter, options, subAck.reasons()));
    }

    private void unsubscribe(Client client, String filter) {
        client.filters.remove(filter);
        note(
                client,
                "unsubscribes from " + filter + ": "
                        + client.connection.unsubscribe(root + "/" + filter).reasons());
    }

    /** Notes all that the client has been sent. The ping ensures that the broker has read its acknowledgements. */
    private void collect(Client client, int lowestQos) {
        if (client.connection == null) {
            return;
        }
        String marker = "marker" + ++numbers;
        client.connection.publish(markerTopic(client), marker, 1).receiveUntil(marker).stream()
                .filter(each -> each.qos() >= lowestQos)
                .sorted(Comparator.comparing(Packet::topic).thenComparingInt(Packet::qos))
                .forEach(each -> note(client, "gets " + describe(each)));
        client.connection.ping();
    }

    private static String describe(Packet message) {
        return new Message(message.topic(), message.text(), message.qos(), message.retain()) + " "
                + List.of(Property.SUBSCRIPTION_ID, Property.CONTENT_TYPE, Property.USER_PROPERTY).stream()
                        .map(message::all)
                        .toList();
    }

    private Message message(String payload) {
        return new Message(root + "/" + pick(TOPICS), payload, random.nextInt(3), random.nextInt(3) == 0);
    }

    private static boolean overlap(String one, String other) {
        return TOPICS.stream().anyMatch(topic -> matches(one, topic) && matches(other, topic));
    }

    private static boolean matches(String filter, String topic) {
        return topic.matches(
                filter.replace("+", "[^/]*").replace("/#", "(/.*)?").replace("#", ".*"));
    }

    private static String markerTopic(Client client) {
        return "markers/" + client.id;
    }

    private void note(Client client, String event) {
        transcript.add(client.id + " " + event);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
