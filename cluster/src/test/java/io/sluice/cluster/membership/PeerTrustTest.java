/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PeerTrustTest {
    private static final byte[] MESSAGE = {1, 2, 3};
    private final PeerTrust one = new PeerTrust(1, new SecurityProfile("SSL", true, false));
    private final PeerTrust two = new PeerTrust(2, SecurityProfile.NONE);

    private byte[] signatureOfTwo() {
        one.joined(2);
        two.introduced(one.introductionTo(2).orElseThrow());
        return two.toward(1).orElseThrow().sign("test", MESSAGE);
    }

    @Test
    void aKeyProvesOneNodeForOnePurpose() {
        one.joined(3);

        byte[] signature = signatureOfTwo();

        assertThat(one.from(2).orElseThrow().verifies("test", MESSAGE, signature))
                .isTrue();
        assertThat(one.from(2).orElseThrow().verifies("other", MESSAGE, signature))
                .isFalse();
        assertThat(one.from(3).orElseThrow().verifies("test", MESSAGE, signature))
                .isFalse();
        assertThat(two.profile(1)).isEqualTo(one.profile(1));
    }

    @Test
    void aKeyEndsWithTheMembership() {
        byte[] signature = signatureOfTwo();

        one.gone(2);

        assertThat(one.from(2)).isEmpty();
        one.joined(2);
        assertThat(one.from(2).orElseThrow().verifies("test", MESSAGE, signature))
                .isFalse();
    }
}
