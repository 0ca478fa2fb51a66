/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import io.sluice.http.encoding.Encoding;

/**
 * What of a record is sent, and how. Offsets always are.
 *
 * @param keyEncoding how keys are written
 * @param valueEncoding how values are written; header values too, but for {@code json} and {@code schema}, which leave them text
 * @param removals whether a record without a value is written as the removal of its key, as in a snapshot
 */
public record Projection(
        boolean key,
        boolean value,
        boolean headers,
        boolean timestamp,
        Encoding keyEncoding,
        Encoding valueEncoding,
        boolean removals) {
    /** Everything, as text. */
    public static final Projection ALL = new Projection(true, true, true, true, Encoding.UTF8, Encoding.UTF8, false);
}
