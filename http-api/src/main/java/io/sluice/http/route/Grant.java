/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.encoding.Encoding;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that the holder of a grant may do, as far as its issuer still may. It has at most one read and one write for each
 * topic.
 *
 * @param subject the issuer's name for the holder
 */
public record Grant(String subject, List<Read> reads, List<Write> writes, Optional<Query> query) {
    /** The record header in which the node names the subject that wrote a record. */
    public static final String SUBJECT_HEADER = "sluice.subject";

    public static final int SUBJECT_LENGTH_MAX = 256;

    public Grant {
        reads = List.copyOf(reads);
        writes = List.copyOf(writes);
    }

    public Optional<Read> read(String topic) {
        return reads.stream().filter(read -> read.topic().equals(topic)).findFirst();
    }

    public Optional<Write> write(String topic) {
        return writes.stream().filter(write -> write.topic().equals(topic)).findFirst();
    }

    /**
     * The records of a topic that may be read.
     *
     * @param filter empty for all records
     * @param parameters the filter's values: each a String, a BigDecimal, a Boolean or a List of these
     * @param key {@code SCHEMA} if the filter sees decoded keys, and {@code UTF8} if it sees the stored bytes
     * @param value the same for values
     */
    public record Read(
            String topic, Optional<String> filter, Map<String, Object> parameters, Encoding key, Encoding value) {
        public Read {
            parameters = Map.copyOf(parameters);
        }
    }

    /**
     * The keys that may be written to a topic.
     *
     * @param key not empty; it is compared as UTF-8
     * @param isPrefix whether a record's key only has to start with it
     */
    public record Write(String topic, String key, boolean isPrefix) {}

    /**
     * The query that may be run.
     *
     * @param request has {@code sql}, and perhaps {@code parameters} and {@code settings}
     */
    public record Query(ObjectNode request) {
        public Query {
            request = request.deepCopy();
        }

        /** A copy, which the caller may change. */
        @Override
        public ObjectNode request() {
            return request.deepCopy();
        }
    }
}
