/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.Messages;
import java.util.Map;
import java.util.regex.Pattern;

/** What became of one action of a bulk request. */
record Outcome(Kind kind, String reason) {
    /** These have the status 400, but no document is to blame. The patterns match a {@link #reason}. */
    private static final Pattern ABOUT_THE_INDEX =
            Pattern.compile("\\((index_closed|invalid_index_name|validation|routing_missing)_exception\\)$"
                    + "|^(no write index|pipeline with id|Failed to parse mapping)");

    /** These look like the fault of one document, but all that follow it would fail too. */
    private static final Pattern ABOUT_THE_MAPPING = Pattern.compile(
            "^(\\[[\\d:]+] )?(failed to parse: )*(Limit of (total|nested) fields|mapping set to strict|_id must be unset"
                    + "|documents must contain a single-valued timestamp field '(?!@timestamp'))");

    /** The server has one type for many causes, so only known reasons count against a document. */
    private static final Pattern ABOUT_THE_DOCUMENT =
            Pattern.compile("\\((mapper_parsing|document_parsing|mapper|x_content_parse)_exception\\)$"
                    + "|^(mapper \\[|can't merge|Document contains|DocValuesField|Limit of mapping depth|Field name \\["
                    + "|startOffset|name cannot be empty|the document timestamp)");

    /** A wider type, text in a field for numbers or dates, or a reserved name. NaN and infinity are single values. */
    private static final Pattern ABOUT_A_COLUMN = Pattern.compile(
            "out of range (for an?|of) (byte|short|int|long)|For input string: \"(?!NaN|-?Infinity)|is a metadata field"
                    + "|failed to parse date field \\[(?![-+\\d]|infinity)|only \\[true] or \\[false]");

    enum Kind {
        WRITTEN,
        /** The document exists in a data stream, or has a version that this one does not replace. */
        OUTDATED,
        REFUSED,
        /** The definition of the index does not allow the document, or the cause is unknown. */
        MISMATCH,
        /** The target is a data stream, which takes only {@code create}. */
        DATA_STREAM,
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
        String reason = reason(error);
        Kind kind = Kind.FATAL;
        if (type.equals("version_conflict_engine_exception")) {
            kind = Kind.OUTDATED;
        } else if (isRetriable(status) || type.equals("cluster_block_exception")) {
            kind = Kind.RETRIABLE;
        } else if (reason.startsWith("only write ops with an op_type of create")) {
            kind = Kind.DATA_STREAM;
        } else if (status == 400 && !ABOUT_THE_INDEX.matcher(reason).find()) {
            boolean ofProcessor =
                    error.get("header") instanceof Map<?, ?> header && header.containsKey("processor_type");
            boolean ofDocument =
                    ofProcessor || ABOUT_THE_DOCUMENT.matcher(reason).find();
            kind = ofDocument && !ABOUT_THE_MAPPING.matcher(reason).find() ? Kind.REFUSED : Kind.MISMATCH;
        }
        return new Outcome(kind, reason);
    }

    boolean isAboutAColumn() {
        return ABOUT_A_COLUMN.matcher(reason).find();
    }

    /** For a reason that is about a column. More users may see a task's state than its records. */
    static String withoutValue(String reason) {
        return reason.replaceFirst(
                "(?s) in document with id .*",
                ": the value is out of range or of another type, or the name is reserved");
    }

    static boolean isRetriable(int status) {
        return status == 408 || status == 429 || status >= 500;
    }

    static String reason(Map<?, ?> error) {
        String cause = error.get("caused_by") instanceof Map<?, ?> inner ? ": " + inner.get("reason") : "";
        return Messages.oneLine(error.get("reason") + cause) + " ("
                + Messages.oneLine(String.valueOf(error.get("type"))) + ")";
    }
}
