/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.offset;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class BackgroundOffsetStoreTest {
    @Test
    void aStoreThatStopsBeforeItHasLoadedNeitherReportsNorWritesOffsets() {
        var store = new BackgroundOffsetStore(() -> null, () -> "worker", null);

        store.stop();

        assertThatThrownBy(() -> store.connectorPartitions("shop")).isInstanceOf(CancellationException.class);
        assertThatThrownBy(() -> store.get(List.of()).get()).isInstanceOf(CancellationException.class);
        assertThatThrownBy(() -> store.set(Map.of(), null).get()).isInstanceOf(CancellationException.class);
    }
}
