/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

/** Something that a client wants to use. It does not have to exist. */
public record Resource(ResourceType type, String name) {
    public static final Resource CLUSTER = new Resource(ResourceType.CLUSTER, "kafka-cluster");

    /** No topic can have such a name, so Kafka's tools can manage the ACLs of MQTT topics as those of topics. */
    static final String MQTT_PREFIX = "mqtt:";

    public static Resource mqttTopic(String name) {
        return topic(MQTT_PREFIX + name);
    }

    static boolean isMqttTopic(ResourceType type, String name) {
        return type == ResourceType.TOPIC && name.startsWith(MQTT_PREFIX);
    }

    public static Resource topic(String name) {
        return new Resource(ResourceType.TOPIC, name);
    }

    public static Resource group(String id) {
        return new Resource(ResourceType.GROUP, id);
    }

    public static Resource transactionalId(String id) {
        return new Resource(ResourceType.TRANSACTIONAL_ID, id);
    }

    @Override
    public String toString() {
        return type.label() + " " + name;
    }
}
