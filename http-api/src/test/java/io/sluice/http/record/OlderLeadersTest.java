/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.produce.ProduceException;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OlderLeadersTest {
    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void whatAnOlderLeaderRefusesReachesTheClientAsTheSameProblem(ErrorCode error) {
        ProblemKind told = ErrorProblems.kind(error);

        ProblemKind passedOn = ProduceProblems.kind(new ProduceException(OlderLeaders.error(told), "why"));

        // An append never has the problems of groups, topics' settings or reads.
        Set<ProblemKind> others = Set.of(
                ProblemKind.TOPIC_EXISTS,
                ProblemKind.BAD_TOPIC,
                ProblemKind.BAD_CONFIG,
                ProblemKind.OFFSET_OUT_OF_RANGE,
                ProblemKind.UNKNOWN_GROUP,
                ProblemKind.GROUP_IN_USE);
        ProblemKind expected = told == ProblemKind.NOT_READY ? ProblemKind.NO_LEADER : told;
        assertThat(passedOn).isEqualTo(others.contains(told) ? ProblemKind.INTERNAL : expected);
    }
}
