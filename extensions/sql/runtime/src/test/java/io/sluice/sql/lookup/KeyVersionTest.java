/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeyVersionTest {
    @Test
    void atEqualTimesADeletionHidesOnlyTheRowsOfLowerPartitions() {
        KeyVersion deletion = version(1, new byte[0]);

        assertThat(deletion.deletes(version(0, new byte[1]))).isTrue();
        assertThat(deletion.deletes(version(2, new byte[1]))).isFalse();
    }

    private static KeyVersion version(int partition, byte[] row) {
        return new KeyVersion(KeyVersion.key(new byte[1], partition), KeyVersion.value(50, 0, row));
    }
}
