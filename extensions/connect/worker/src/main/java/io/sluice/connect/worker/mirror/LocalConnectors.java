/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.storage.CloseableOffsetStorageReader;

/** What {@link MirrorAge} needs to know about the connectors of this worker. The herder implements it. */
public interface LocalConnectors {
    /** With its secrets resolved. Empty unless the connector is assigned to this worker. */
    Optional<Map<String, String>> settingsOf(String connector);

    CloseableOffsetStorageReader offsetsOf(String connector);
}
