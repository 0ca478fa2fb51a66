/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;

/** Adds the topics and the remedy to the failure at a large record. Connect reports it after the task has stopped. */
final class UnsentRecords {
    private static final int TOPICS_MAX = 5;

    private final Map<String, String> topics = new ConcurrentHashMap<>();

    void remember(String connector, List<SourceRecord> records) {
        List<String> all = records.stream().map(SourceRecord::topic).distinct().toList();
        String more = all.size() > TOPICS_MAX ? " or another topic" : "";
        topics.put(connector, all.stream().limit(TOPICS_MAX).collect(Collectors.joining(" or ", "", more)));
    }

    Throwable explain(String connector, Throwable failure) {
        String where = topics.remove(connector);
        for (Throwable cause = failure; cause != null && where != null; cause = cause.getCause()) {
            if (cause instanceof RecordTooLargeException) {
                return new ConnectException("A change for " + where + " is too large; raise the topic's"
                        + " max.message.bytes and the source's producer.override.max.request.size. "
                        + cause.getMessage());
            }
        }
        return failure;
    }
}
