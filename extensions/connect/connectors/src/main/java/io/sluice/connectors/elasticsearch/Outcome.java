/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.Messages;
import java.util.Map;
import java.util.Set;

/** What became of one action of a bulk request. */
record Outcome(Kind kind, String reason) {
    /** These have the status 400, but no document is to blame. */
    private static final Set<String> ABOUT_THE_INDEX =
            Set.of("index_closed_exception", "invalid_index_name_exception", "validation_exception");

    enum Kind {
        WRITTEN,
        /** The document has this version or a higher one. */
        OUTDATED,
        REFUSED,
        RETRIABLE,
        FATAL
    }

    /** Reads a result such as {@code {"status":400,"error":{"type":"...","reason":"..."}}}. */
    static Outcome of(Map<?, ?> result) {
        if (!(result.get("error") instanceof Map<?, ?> error)) {
            return new Outcome(Kind.WRITTEN, ""); // also the 404 for the delete of a missing document
        }
        int status = result.get("status") instanceof Integer number ? number : 0;
        String type = String.valueOf(error.get("type"));
        Kind kind = Kind.FATAL;
        if (type.equals("version_conflict_engine_exception")) {
            kind = Kind.OUTDATED;
        } else if (isRetriable(status) || type.equals("cluster_block_exception")) {
            kind = Kind.RETRIABLE;
        } else if (status == 400 && !ABOUT_THE_INDEX.contains(type)) {
            kind = Kind.REFUSED;
        }
        return new Outcome(kind, reason(error));
    }

    static boolean isRetriable(int status) {
        return status == 408 || status == 429 || status >= 500;
    }

    static String reason(Map<?, ?> error) {
        String cause = error.get("caused_by") instanceof Map<?, ?> inner ? ": " + inner.get("reason") : "";
        return Messages.oneLine(error.get("reason") + cause + " (" + error.get("type") + ")");
    }
}
