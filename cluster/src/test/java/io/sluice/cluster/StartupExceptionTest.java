/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.ErrorCode;
import org.junit.jupiter.api.Test;

class StartupExceptionTest {
    @Test
    void aControllerThatDoesNotAnswerInTimeMayDoSoLater() {
        assertThat(StartupException.refused("x", ErrorCode.REQUEST_TIMED_OUT).isPassing())
                .isTrue();
        assertThat(StartupException.refused("x", ErrorCode.NOT_CONTROLLER).isPassing())
                .isTrue();
        assertThat(StartupException.refused("x", ErrorCode.NOT_ENOUGH_REPLICAS).isPassing())
                .isTrue();
        assertThat(StartupException.refused("x", ErrorCode.UNSUPPORTED_VERSION).isPassing())
                .isFalse();
    }
}
