/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cluster.metadata.Controller;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.testing.OpenCaller;
import io.sluice.log.ErrorCode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityChangesTest {
    @ParameterizedTest
    @CsvSource({"REQUEST_TIMED_OUT, TIMED_OUT", "NOT_CONTROLLER, NOT_READY", "UNSUPPORTED_VERSION, NO_SECURITY"})
    void aChangeThatTheControllerHasNotConfirmedIsNotReportedAsDone(ErrorCode error, ProblemKind kind) {
        var outcome = new Controller.Outcome(error, "why");

        assertThatThrownBy(() -> SecurityChanges.done(new OpenCaller(), outcome, List.of()))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().kind()).isEqualTo(kind));
    }
}
