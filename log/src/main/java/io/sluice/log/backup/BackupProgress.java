/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import java.io.IOException;

/** Follows an upload or a verification, on its thread. It cancels the work by throwing. */
@FunctionalInterface
public interface BackupProgress {
    BackupProgress NONE = (bytes, writtenBytes) -> {};

    /**
     * @param bytes of batches that were dealt with since the last call
     * @param writtenBytes that were uploaded or copied since then
     */
    void advanced(long bytes, long writtenBytes) throws IOException;
}
