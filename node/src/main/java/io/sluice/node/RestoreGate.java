/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.cluster.metadata.RestoreSource;

/**
 * Keeps the metadata of a whole restore from the listener that starts replicas, until their logs are on the disk. A replica
 * that does not run can't be elected with an empty log. Thread-safe.
 */
public final class RestoreGate implements MetadataPublisher.ChangeListener {
    private final MetadataPublisher.ChangeListener replicas;
    private ClusterImage passed = ClusterImage.EMPTY;
    private ClusterImage newest = ClusterImage.EMPTY;
    private boolean downloading;
    private boolean open;

    public RestoreGate(MetadataPublisher.ChangeListener replicas) {
        this.replicas = replicas;
    }

    @Override
    public synchronized void changed(ClusterImage before, ClusterImage after) {
        newest = after;
        if (open || (!downloading && RestoreSource.of(after).isEmpty())) {
            pass();
        }
    }

    /**
     * Whether this node has to download its logs. The gate then waits for {@link #open}, even if the others end the restore, as
     * they may when a node has lost its disk meanwhile.
     */
    public synchronized boolean beginDownloads() {
        downloading = RestoreSource.of(newest).isPresent();
        return downloading;
    }

    public synchronized void open() {
        open = true;
        pass();
    }

    private void pass() {
        ClusterImage before = passed;
        passed = newest;
        replicas.changed(before, newest);
    }
}
