/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import io.sluice.mqtt.message.TopicFilter;

/** What one client may do with MQTT topics, always by the current ACLs and routes. Not thread-safe. */
public interface Rights {
    /** Writes a denial to the audit log. */
    boolean mayPublish(String topic);

    /** False if the filter is denied, or if no right can match it. Writes a denial to the audit log. */
    boolean maySubscribe(TopicFilter filter);

    /** Asked for each delivery, so it is cheap and writes no log. */
    boolean mayReceive(String topic);
}
