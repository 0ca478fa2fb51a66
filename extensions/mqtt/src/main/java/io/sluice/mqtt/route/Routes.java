/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.log.batch.Record;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.security.identity.UserText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Turns messages into records and back, as one value of {@code sluice.mqtt.routes} says. Immutable. */
public final class Routes {
    /** Takes the messages that no route matches. */
    public static final String DEFAULT_TOPIC = "mqtt";

    private final List<Route> routes;
    private final Set<String> topics;
    private final Consumer<Supplier<String>> droppedHeader;

    private Routes(List<Route> routes, Consumer<Supplier<String>> droppedHeader) {
        this.droppedHeader = droppedHeader;
        this.routes = List.copyOf(routes);
        Set<String> names = new LinkedHashSet<>();
        routes.forEach(route -> names.add(route.topic()));
        names.add(DEFAULT_TOPIC);
        this.topics = Collections.unmodifiableSet(names);
    }

    /** @throws IllegalArgumentException with one line that names the bad route */
    public static Routes parse(String setting) {
        return parse(setting, fields -> {});
    }

    /** @param droppedHeader hears of each header that {@link #message} leaves out, with the fields of a log line */
    static Routes parse(String setting, Consumer<Supplier<String>> droppedHeader) {
        List<Route> routes = new ArrayList<>();
        for (String item : setting.split(",", -1)) {
            try {
                if (!item.isBlank()) {
                    routes.add(Route.parse(item));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "the route " + UserText.quoted(item.strip()) + " is invalid. " + e.getMessage(), e);
            }
        }
        return new Routes(routes, droppedHeader);
    }

    /** Why a route can never apply. {@link #parse} accepts such routes, because they may be stored. */
    Optional<String> shadowed() {
        for (int later = 1; later < routes.size(); later++) {
            TopicFilter filter = routes.get(later).filter();
            for (Route earlier : routes.subList(0, later)) {
                if (earlier.covers(filter)) {
                    return Optional.of("the route for " + UserText.quoted(filter.text()) + " never applies, because "
                            + UserText.quoted(earlier.filter().text()) + " comes first and matches all its messages");
                }
            }
        }
        return Optional.empty();
    }

    /** All Sluice topics that hold messages, with the default topic. */
    public Set<String> topics() {
        return topics;
    }

    /** The Sluice topics that can hold a match. There is at least one. */
    public Set<String> topicsOf(TopicFilter filter) {
        Set<String> found = new LinkedHashSet<>();
        for (Route route : routes) {
            if (route.overlaps(filter)) {
                found.add(route.topic());
            }
            if (route.covers(filter)) {
                return found;
            }
        }
        found.add(DEFAULT_TOPIC);
        return found;
    }

    public Target target(String mqttTopic) {
        for (Route route : routes) {
            if (route.filter().matches(mqttTopic)) {
                return new Target(route.topic(), route.key(mqttTopic));
            }
        }
        return new Target(DEFAULT_TOPIC, mqttTopic);
    }

    /**
     * The record of a message. Its key chooses the partition.
     *
     * @param target of the message's topic
     */
    public ProducerRecord record(Message message, Target target) {
        boolean keySuffices = message.topic().equals(mqttTopic(target.topic(), target.key()));
        return new ProducerRecord(
                ProducerRecord.ANY_PARTITION,
                ProducerRecord.NOW,
                target.key().getBytes(UTF_8),
                message.payload(),
                MessageHeaders.of(message, !keySuffices));
    }

    /**
     * The message of a record, whoever wrote it. It can always be sent as a valid packet.
     *
     * @return null if the record has no MQTT topic that routes back to its Sluice topic. Otherwise the writers of one
     *     topic could forge the messages of another
     */
    public Message message(String sluiceTopic, Record record) {
        MessageHeaders headers = new MessageHeaders(record.headers());
        String topic;
        if (headers.namesTopic()) {
            topic = headers.topic();
            if (topic != null && !target(topic).topic().equals(sluiceTopic)) {
                return null;
            }
        } else {
            String key = MqttStrings.decode(record.key());
            topic = key == null ? null : mqttTopic(sluiceTopic, key);
        }
        if (topic == null) {
            return null;
        }
        for (String name : headers.dropped()) {
            droppedHeader.accept(
                    () -> "topic=" + sluiceTopic + " offset=" + record.offset() + " header=" + UserText.quoted(name));
        }
        return headers.message(topic, record.value() == null ? new byte[0] : MqttStrings.bytes(record.value()));
    }

    /** Whether a record says that an MQTT client has published it. */
    public static boolean isFromClient(Record record) {
        return hasHeader(record, MessageHeaders.CLIENT_ID);
    }

    /** Far cheaper than {@link #message}. */
    public static boolean mayBeRetained(Record record) {
        return hasHeader(record, MessageHeaders.RETAIN);
    }

    private static boolean hasHeader(Record record, String name) {
        for (Record.Header header : record.headers()) {
            if (name.equals(header.key())) {
                return true;
            }
        }
        return false;
    }

    /** The first MQTT topic whose messages get this key in this Sluice topic, or null. */
    private String mqttTopic(String sluiceTopic, String key) {
        for (Route route : routes) {
            String candidate = route.topic().equals(sluiceTopic) ? route.mqttTopic(key) : null;
            if (candidate != null && route.filter().matches(candidate) && leadsTo(candidate, sluiceTopic, key)) {
                return candidate;
            }
        }
        return sluiceTopic.equals(DEFAULT_TOPIC) && leadsTo(key, sluiceTopic, key) ? key : null;
    }

    private boolean leadsTo(String mqttTopic, String sluiceTopic, String key) {
        if (!TopicFilter.isTopicName(mqttTopic) || !MqttStrings.fits(mqttTopic)) {
            return false;
        }
        Target target = target(mqttTopic);
        return target.topic().equals(sluiceTopic) && target.key().equals(key);
    }
}
