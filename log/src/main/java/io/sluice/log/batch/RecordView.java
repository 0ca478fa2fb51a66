/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.batch;

import java.nio.ByteBuffer;

/** The record at which a walk through a batch is. It and its buffers are valid only until the walk goes on. */
public interface RecordView {
    /** Null if it has none. */
    ByteBuffer key();

    /** Null if it has none. */
    ByteBuffer value();

    /** The first bytes of the key or value as a big-endian number, without a buffer; -1 if it has fewer. At most 7. */
    long prefix(boolean ofKey, int bytes);

    /** The value of the last header of this name; null if there is none. */
    ByteBuffer header(ByteBuffer name);
}
