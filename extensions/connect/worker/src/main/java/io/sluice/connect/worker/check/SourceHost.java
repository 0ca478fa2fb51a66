/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.Map;
import java.util.Optional;

/** What the checks need to know about the worker's connectors. The herder implements it. */
public interface SourceHost {
    Sources sources();

    /** The stored settings of the connectors that are assigned to this worker, in any state, by their names. */
    Map<String, Map<String, String>> assigned();

    /** Of any connector in the cluster. References that can't be resolved stay as they are. */
    Optional<Map<String, String>> storedSettings(String connector);

    /** With its secrets resolved. Empty unless the connector is assigned to this worker. */
    Optional<Map<String, String>> settingsOf(String connector);

    /** Asks for a restart of the source's only task, which runs on this worker. A rebalance can prevent it. */
    void restartSource(String connector);

    ClassLoader pluginOf(String connectorClass);

    String withoutSecrets(String text);
}
