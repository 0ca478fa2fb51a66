/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.testing.store.MemoryStore;
import io.sluice.testing.store.StoreContract;

/** Other tests rely on it behaving like a real store. */
class MemoryStoreTest extends StoreContract {
    private final MemoryStore memory = new MemoryStore();

    @Override
    protected ObjectStore open() {
        return memory;
    }
}
