/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.sluice.log.tier.ObjectStore;
import java.io.IOException;

/** A part of a service that saves its own state in the object store. */
public interface Restorable {
    /**
     * Brings back what the service has saved. The controller calls it during a restore, before any node is ready, and
     * again after a failure. It may block.
     */
    void restore(ObjectStore store) throws IOException;
}
