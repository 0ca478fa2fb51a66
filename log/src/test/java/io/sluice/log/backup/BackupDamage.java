/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.ObjectStore;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Changes each byte of each object of a backup, cuts it at each length, swaps it and deletes it. */
public final class BackupDamage {
    private BackupDamage() {}

    /** @param store has no other backup */
    public static void assertAllIsFound(MemoryStore store, PartitionBackup backup, BackupKey key) throws IOException {
        List<String> names = store.list(BackupObjects.PREFIX, "");
        assertThat(new BackupReader(store, backup, null).keys()).containsExactlyInAnyOrderElementsOf(names);
        for (String name : names) {
            ByteBuffer intact = store.peek(name);
            List<ByteBuffer> damaged = new ArrayList<>();
            names.stream().filter(other -> !other.equals(name)).map(store::peek).forEach(damaged::add);
            for (int at = 0; at < intact.remaining(); at++) {
                damaged.add(store.peek(name).put(at, (byte) (intact.get(at) ^ (1 << (at % 8)))));
                damaged.add(intact.slice(0, at));
            }
            for (ByteBuffer content : damaged) {
                store.put(name, ObjectStore.Content.of(content));
                assertFound(new BackupReader(store, backup, key), name, LogCorruptException.class);
            }
            store.delete(name);
            assertFound(new BackupReader(store, backup, key), name, ObjectStore.NoSuchObjectException.class);
            store.put(name, ObjectStore.Content.of(intact));
        }
        new BackupReader(store, backup, key).verify(BackupProgress.NONE);
    }

    private static void assertFound(BackupReader reader, String name, Class<?> failure) {
        assertThatThrownBy(() -> reader.verify(BackupProgress.NONE))
                .isInstanceOf(failure)
                .hasMessageContaining(name);
    }
}
