/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.notice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NoticesTest {
    private static List<Notice> stopped(int topics) {
        return IntStream.range(0, topics)
                .mapToObj(i -> new Notice(Notice.Kind.WRITES, true, "t" + i, "writes have stopped", "Start it."))
                .toList();
    }

    @Test
    void aListThatFitsStaysWhole() {
        assertThat(Notices.shortened(stopped(20), 2)).isEqualTo(stopped(20));
    }

    @Test
    void aLongerListCountsWhatItLeavesOut() {
        List<Notice> shown = Notices.shortened(stopped(100), 2);

        assertThat(shown).hasSize(20).allMatch(Notice::severe);
        assertThat(shown.getLast().text()).isEqualTo("node 2 has 81 more findings");
    }
}
