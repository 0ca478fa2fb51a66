/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import io.sluice.mqtt.message.TopicFilter;
import io.sluice.security.access.Access;
import io.sluice.security.acl.MqttPattern;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.List;
import java.util.function.Supplier;

/** Decides by the ACLs of an MQTT topic and of the topic that it is routed to. It has no cache, so that an idle connection stays small. */
public final class AclRights implements Rights {
    private static final String PUBLISH = "MQTT PUBLISH";
    private static final String SUBSCRIBE = "MQTT SUBSCRIBE";

    private final Access access;
    private final Supplier<Routes> routes;

    public AclRights(Access access, Supplier<Routes> routes) {
        this.access = access;
        this.routes = routes;
    }

    @Override
    public boolean mayPublish(String topic) {
        return access.isUnrestricted()
                || access.audited(PUBLISH, Operation.WRITE, Resource.mqttTopic(topic), allows(Operation.WRITE, topic));
    }

    @Override
    public boolean maySubscribe(TopicFilter filter) {
        if (access.isUnrestricted()) {
            return true;
        }
        String text = filter.text();
        boolean allowed = TopicFilter.isTopicName(text) ? allows(Operation.READ, text) : mayReceiveSome(filter);
        return access.audited(SUBSCRIBE, Operation.READ, Resource.mqttTopic(text), allowed);
    }

    @Override
    public boolean mayReceive(String topic) {
        return access.isUnrestricted() || allows(Operation.READ, topic);
    }

    private boolean allows(Operation operation, String topic) {
        return access.allowsMqtt(operation, topic, routes.get().target(topic).topic());
    }

    /** A prefix that the text of the filter begins with covers all that the filter matches below it. */
    private boolean mayReceiveSome(TopicFilter filter) {
        if (access.isDenied(Operation.READ, Resource.mqttTopic(filter.text()))) {
            return false;
        }
        List<Resource> open = routes.get().topicsOf(filter).stream()
                .map(Resource::topic)
                .filter(topic -> !access.isDenied(Operation.READ, topic))
                .toList();
        return open.stream().anyMatch(topic -> access.allows(Operation.READ, topic))
                || (!open.isEmpty()
                        && access.allowedMqttPatterns(Operation.READ).stream()
                                .anyMatch(pattern -> overlaps(pattern, filter)));
    }

    private static boolean overlaps(MqttPattern pattern, TopicFilter filter) {
        String text = pattern.text();
        if (!pattern.prefixed()) {
            return TopicFilter.isTopicName(text) && filter.matches(text);
        }
        String[] prefix = text.split("/", -1);
        String[] levels = filter.text().split("/", -1);
        for (int i = 0; i < prefix.length; i++) {
            if (i == levels.length) {
                return false;
            }
            boolean wildcard = levels[i].equals("+") || levels[i].equals("#");
            boolean same = i == prefix.length - 1 ? levels[i].startsWith(prefix[i]) : levels[i].equals(prefix[i]);
            if (wildcard ? i == 0 && text.startsWith("$") : !same) {
                return false;
            } else if (levels[i].equals("#")) {
                return true;
            }
        }
        return true;
    }
}
