/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.Map;

/**
 * The rules of a sink that depend on when it was created. One that was stored before they existed follows none of them,
 * so that it keeps its tables and ids, and does not stop at what it used to accept.
 *
 * @param readsForeignSettings otherwise it ignores the settings of other projects' sinks
 * @param namesTablesAfterSources otherwise the topic names the table, and a database in a name counts as a schema
 * @param keepsSourcesApart otherwise it only warns if two sources share a target
 * @param knowsAllSources whether it has noted the source of everything that it has written
 * @param needsOwnTables otherwise it also runs without {@code sluice_tables} and {@code sluice_warnings}
 * @param hasExactIds otherwise a timestamp in MongoDB's {@code _id} has only milliseconds
 * @param waitsForDifferences otherwise it only warns of {@link Differences}
 */
public record SinkRules(
        boolean readsForeignSettings,
        boolean namesTablesAfterSources,
        boolean keepsSourcesApart,
        boolean knowsAllSources,
        boolean needsOwnTables,
        boolean hasExactIds,
        boolean waitsForTypesByDefault,
        boolean truncatesByDefault,
        boolean waitsForDifferences) {
    private static final SinkRules ALL = new SinkRules(true, true, true, true, true, true, true, true, true);
    private static final SinkRules NONE = new SinkRules(false, false, false, false, false, false, false, false, false);

    /** The node gives every stored connector a user, and marks each new sink as strict. */
    static SinkRules of(Map<String, String> values) {
        boolean isUnmarked = values.containsKey("sluice.user") && !values.containsKey("sluice.strict");
        return isUnmarked && !ForeignSettings.isConfluent(values) ? NONE : ALL;
    }
}
