/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import java.util.Map;

/**
 * What a member of a streams group says about its application's instance.
 *
 * @param endpoint null if it answers no interactive queries
 */
public record StreamsProfile(int topologyEpoch, String processId, Endpoint endpoint, Map<String, String> tags) {}
