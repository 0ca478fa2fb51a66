/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.state;

import io.sluice.mqtt.PartitionId;
import java.util.Map;

/**
 * What a connection gets from the coordinator of its session. The receiver owns the ranges.
 *
 * @param state its positions say how far the backlog is complete; from there on the connection must look itself
 * @param backlog where messages wait
 */
public record Resumption(SessionState state, Map<PartitionId, OffsetRanges> backlog) {
    public static final Resumption EMPTY = new Resumption(SessionState.EMPTY, Map.of());
}
