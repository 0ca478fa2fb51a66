/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnswerMemoryTest {
    private static final int ANSWER = 1 << 20;

    private final SubscriptionMeters meters = new SubscriptionMeters();
    private final List<String> evicted = new ArrayList<>();
    private long nowNanos;

    /** Its share for answers has room for four. */
    private final ReaderMemory memory = new ReaderMemory(32L * ANSWER, () -> nowNanos, meters);

    private final AnswerMemory answers = memory.answers();

    private AnswerMemory.Hold holding(String name) {
        AnswerMemory.Hold hold = answers.new Hold(() -> evicted.add(name));
        assertThat(hold.tryTake(ANSWER, false)).isTrue();
        return hold;
    }

    @Test
    void theSecondHalfIsForPreferredReadersAndSmallAnswersAlwaysFit() {
        holding("a");

        holding("b");

        assertThat(answers.hasRoom(ANSWER, false)).isFalse();
        assertThat(answers.hasRoom(ReaderMemory.SMALL_BYTES, false)).isTrue();
        assertThat(answers.hasRoom(2 * ANSWER, true)).isTrue();
        assertThat(answers.hasRoom(2 * ANSWER + 1, true)).isFalse();
        assertThat(evicted).isEmpty();
    }

    @Test
    void aStalledReaderIsEvictedForAnotherAndASlowOneIsNot() {
        AnswerMemory.Hold slow = holding("slow");
        holding("stalled");
        nowNanos += ReaderMemory.EVICTION.toNanos();
        slow.moved();

        holding("new");

        assertThat(evicted).containsExactly("stalled");
        assertThat(meters.evicted.sum()).isOne();
        assertThat(ReaderMemory.used(meters)).isEqualTo(2 * ANSWER);
    }

    @Test
    void onlyALookupThatHasStalledLosesItsPlace() {
        holding("answer");
        answers.new Hold(() -> evicted.add("stalled")).takeRows(1);
        AnswerMemory.Hold reading = answers.new Hold(() -> evicted.add("reading"));
        reading.takeRows(1);
        nowNanos += AnswerMemory.LOOKUP_PATIENCE.toNanos();
        reading.takeRows(1);

        answers.evictStalledLookups();

        assertThat(evicted).containsExactly("stalled");
    }

    @Test
    void rowsAreNeverRefusedButTakeTheMemoryOfStalledLookups() {
        answers.new Hold(() -> evicted.add("stalled")).takeRows(ANSWER);
        nowNanos += AnswerMemory.LOOKUP_PATIENCE.toNanos();

        answers.new Hold(() -> evicted.add("first")).takeRows(ANSWER);
        answers.new Hold(() -> evicted.add("second")).takeRows(ANSWER);

        assertThat(evicted).containsExactly("stalled");
        assertThat(ReaderMemory.used(meters)).isEqualTo(8 * ANSWER);
    }

    @Test
    void theSharesShrinkWhileReadersTakeTheBudget() {
        holding("a");

        memory.admit(16L * ANSWER);

        assertThat(answers.hasRoom(ANSWER, false)).isFalse();
        memory.leave(16L * ANSWER);
        assertThat(answers.hasRoom(ANSWER, false)).isTrue();
    }

    @Test
    void anAnswerLargerThanTheShareGoesAlone() {
        AnswerMemory.Hold huge = answers.new Hold(() -> evicted.add("huge"));

        boolean taken = huge.tryTake(9L * ANSWER, false);

        assertThat(taken).isTrue();
        assertThat(answers.hasRoom(ANSWER, true)).isFalse();
    }
}
