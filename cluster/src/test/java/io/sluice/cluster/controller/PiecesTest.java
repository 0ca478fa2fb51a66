/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PiecesTest {
    @Test
    void whatIsLeftOfTwoAttemptsIsNotJoinedIntoARequest() {
        Pieces pieces = new Pieces();
        List<byte[]> joined = new ArrayList<>();

        for (byte piece : new byte[] {0, 2, 1, 2, 0, 1, 2}) {
            pieces.add(new RelayMessage.Question(2, 7, piece, 3, new byte[] {piece}))
                    .ifPresent(joined::add);
        }

        assertThat(joined).containsExactly(new byte[] {0, 1, 2});
    }
}
