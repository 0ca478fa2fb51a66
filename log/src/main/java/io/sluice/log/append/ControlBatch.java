/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.append;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.EndMarker;
import java.nio.ByteBuffer;

/** Reads the coordinator's epoch of an {@link EndMarker} straight from a buffer of batches. */
public final class ControlBatch {
    private ControlBatch() {}

    /** The epoch of the coordinator that wrote the batch at an index; -1 if the batch is no marker. */
    public static int coordinatorEpoch(ByteBuffer batches, int at) {
        EndMarker marker = EndMarker.read(new Batch(batches, at));
        return marker == null ? -1 : marker.coordinatorEpoch();
    }
}
