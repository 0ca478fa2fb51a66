/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import java.util.List;
import java.util.Map;

/** Where an instance of an application answers interactive queries: its {@code application.server}. */
public record Endpoint(String host, int port) {
    /** The input partitions of the tasks that an endpoint has, by topic name. */
    public record Partitions(
            Endpoint endpoint, Map<String, List<Integer>> active, Map<String, List<Integer>> standby) {}
}
