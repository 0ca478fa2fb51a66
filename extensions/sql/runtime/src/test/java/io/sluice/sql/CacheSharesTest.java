/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.state.CacheShares;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CacheSharesTest {
    private final CacheShares shares = new CacheShares(16_000, 100);

    @Test
    void theMostQueriesStayWithinTheWholeAndEachHasItsEvenPart() {
        List<Long> all = Stream.generate(() -> shares.take(Long.MAX_VALUE).bytes())
                .limit(100)
                .toList();

        assertThat(all).startsWith(1_080L, 955L).allMatch(bytes -> bytes >= 80);
        assertThat(all.stream().mapToLong(Long::longValue).sum()).isLessThanOrEqualTo(16_000);
    }

    @Test
    void aShareIsGivenBackOnce() {
        CacheShares.Share share = shares.take(500);

        share.giveBack();
        share.giveBack();

        assertThat(share.bytes()).isEqualTo(500);
        assertThat(shares.take(Long.MAX_VALUE).bytes()).isEqualTo(1_080);
    }
}
