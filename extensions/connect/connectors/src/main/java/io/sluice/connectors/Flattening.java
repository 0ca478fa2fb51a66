/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Recognises the rows that ExtractNewRecordState has taken out of Debezium's envelopes.
 *
 * @param inSink whether the sink itself has this transformation
 */
public record Flattening(boolean inSink) {
    public static Flattening of(Map<String, ?> settings) {
        return new Flattening(
                Stream.of(String.valueOf(settings.get("transforms")).split(",", -1))
                        .map(alias -> String.valueOf(settings.get("transforms." + alias.strip() + ".type")))
                        .anyMatch(type -> type.strip().endsWith("ExtractNewRecordState")));
    }

    /** This header outlasts the transformation. */
    public static boolean isFromTable(SinkRecord record) {
        Header origin = record.headers().lastWithName("__debezium.context.connectorName");
        return origin != null && !"mongodb".equals(origin.value());
    }

    public static String warning(SourceTable source, String target) {
        return target + " takes each update in " + source + " for an insert, and misses deletes, because the"
                + " records have neither a key nor their old row. Give the source table a primary key";
    }

    /** Without a key and an envelope, an update looks like an insert. */
    public boolean hidesUpdates(Change change) {
        return change.key() == null && change.origin().isEmpty() && (inSink || isFromTable(change.record()));
    }
}
