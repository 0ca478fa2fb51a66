/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class ClustersTest {
    @Test
    void aCommitWithoutTheRightIsAWarningAndOneWithoutAnAnswerIsNone() {
        assertThat(Clusters.refusal("__mirror-east", new GroupAuthorizationException("denied"))
                        .orElseThrow())
                .contains("retention", "allow it READ on the group __mirror-east");
        assertThat(Clusters.refusal("__mirror-east", new TimeoutException())).isEmpty();
    }
}
