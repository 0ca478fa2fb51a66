/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private static final int PER_USER = Turns.RUNNING_MAX / 2;

    private final LongAdder refused = new LongAdder();
    private final Turns turns = new Turns(PER_USER, Runnable::run, refused);

    private List<Turns.Turn> take(String user, int count) {
        return Stream.generate(() -> turns.take(user)).limit(count).toList();
    }

    @Test
    void theRequestsOfOneUserWaitAndThoseOfAnotherDoNot() {
        List<Turns.Turn> slow = take("ann", 100);

        assertThat(turns.take("bob").begun()).isCompleted();
        assertThat(slow).filteredOn(turn -> turn.begun().isDone()).hasSize(PER_USER);
    }

    @Test
    void aFreePlaceGoesToTheUserWhoHasTheFewest() {
        List<Turns.Turn> first = take("ann", 100);
        take("bob", 100);
        Turns.Turn last = turns.take("cy");
        assertThat(last.begun()).isNotDone();

        first.get(0).end();
        first.get(0).end();

        assertThat(last.begun()).isCompleted();
        assertThat(first.get(PER_USER).begun()).isNotDone();
    }

    @Test
    void aRequestThatLeavesTheQueueTakesNoPlace() {
        List<Turns.Turn> all = take("ann", PER_USER + 2);

        all.get(PER_USER).end();
        all.get(0).end();

        assertThat(all.get(PER_USER + 1).begun()).isCompleted();
        assertThat(turns.waiting()).isZero();
    }

    @Test
    void oneMoreThanMayWaitIsRefused() {
        take("ann", PER_USER + Turns.WAITING_PER_USER_MAX);

        Turns.Turn beyond = turns.take("ann");

        assertThatThrownBy(() -> beyond.begun().getNow(null)).hasMessageContaining(Turns.SETTING);
        assertThat(refused.sum()).isOne();
    }
}
