/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * How far a partition is copied, as the worker's {@code Position} has stored it.
 *
 * @param lastCopied the source's offset of the last copied record
 * @param sourceId null if the source or the worker knew no ids
 * @param copyId null if the worker knew none
 * @param isIdentified whether all copied records are known to be from the topic with {@code sourceId}
 * @param isRewound whether the source's offsets have gone back
 * @param missed how many offsets the source has deleted before the mirror read them
 * @param isAltered whether settings may have changed records, left them out or sent them to another topic
 */
record StoredPosition(
        long lastCopied,
        String sourceId,
        String copyId,
        boolean isIdentified,
        boolean isRewound,
        long missed,
        boolean isAltered) {
    static StoredPosition of(JsonNode offset, boolean transforms) {
        return new StoredPosition(
                offset.path("offset").asLong(-1),
                offset.path("sourceId").asText(null),
                offset.path("copyId").asText(null),
                offset.has("sourceId") && !offset.path("unidentified").asBoolean(),
                offset.path("rewound").asBoolean(),
                offset.path("missed").asLong(),
                transforms || offset.path("altered").asBoolean());
    }

    boolean isOfDeletedSource(Topic source) {
        return sourceId != null
                && source.hasId()
                && !sourceId.equals(source.id().toString());
    }

    /** @param copy null if there is none */
    boolean isOfDeletedCopy(Topic copy, long copyEnd) {
        return copy == null
                || (lastCopied >= 0 && copyEnd == 0 && !isAltered)
                || (copyId != null && !copyId.equals(copy.id().toString()));
    }
}
