/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.message;

import java.util.List;

/**
 * The properties of version 5 that travel with a message. One that is absent is null.
 *
 * @param payloadFormat 0 or 1
 * @param expirySeconds counted from the timestamp of the record
 * @param user in the order of the publisher; names may repeat
 */
public record MessageProperties(
        Integer payloadFormat,
        Long expirySeconds,
        String contentType,
        String responseTopic,
        byte[] correlationData,
        List<UserProperty> user) {
    public static final MessageProperties NONE = new MessageProperties(null, null, null, null, null, List.of());

    private static final int USER_PROPERTY_OVERHEAD_BYTES = 100;

    /** A name and a value that the application chose. */
    public record UserProperty(String name, String value) {}

    int weight() {
        int weight = (contentType == null ? 0 : contentType.length())
                + (responseTopic == null ? 0 : responseTopic.length())
                + (correlationData == null ? 0 : correlationData.length);
        for (UserProperty each : user) {
            weight += USER_PROPERTY_OVERHEAD_BYTES
                    + each.name().length()
                    + each.value().length();
        }
        return weight;
    }
}
