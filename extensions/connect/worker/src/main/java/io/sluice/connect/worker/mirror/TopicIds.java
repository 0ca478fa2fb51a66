/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import org.apache.kafka.common.Uuid;

/** The ids of a topic and of its copy. Before Kafka 2.8, a source has none, and reports zero. */
record TopicIds(Uuid source, Uuid copy) {
    boolean hasSource() {
        return !source.equals(Uuid.ZERO_UUID);
    }
}
