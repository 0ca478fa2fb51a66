/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.user.Revocations;
import io.sluice.settings.value.Principal;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RevocationChangesTest {
    private static final long LIFETIME_MS = 1_000;
    private static final int MAX = 8;
    private static final SubjectId ANN = subject("shop", "ann");
    private static final SubjectId BOB = subject("shop", "bob");

    private final TieredMetadata cluster = new TieredMetadata().start(1);

    private record Issued(SubjectId subject, long stamp) {}

    private static SubjectId subject(String issuer, String name) {
        return SubjectId.of(Principal.user(issuer), name);
    }

    private Outcome revoke(SubjectId subject, long nowMs) {
        return cluster.run(new ControllerRequest.Revoke(subject, nowMs, LIFETIME_MS, MAX));
    }

    private Revocations revocations() {
        return cluster.image().security().revocations();
    }

    @Test
    void onlyEarlierGrantsOfTheSubjectEndEvenIfTheClockGoesBack() {
        revoke(ANN, 500);
        long earlier = revocations().stamp();

        revoke(ANN, 400);

        assertThat(revocations().ends(ANN, earlier)).isTrue();
        assertThat(revocations().ends(ANN, revocations().stamp())).isFalse();
        assertThat(revocations().ends(BOB, 0)).isFalse();
        assertThat(revocations().ends(subject("bank", "ann"), 0)).isFalse();
        assertThat(revocations().ends(subject("shopa", "nn"), 0)).isFalse();
        assertThat(revocations().size()).isOne();
    }

    @Test
    void noClockAndNoLifetimeMakesARevokedGrantValidAgain() {
        Random random = new Random(Seed.get());
        List<Issued> revoked = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            SubjectId subject = subject("shop", "s" + random.nextInt(20));
            revoked.add(new Issued(subject, revocations().stamp()));

            cluster.run(new ControllerRequest.Revoke(subject, random.nextInt(1_000), random.nextInt(2_000), 100));

            assertThat(revoked).allMatch(grant -> revocations().ends(grant.subject(), grant.stamp()));
            assertThat(revocations().ends(subject, revocations().stamp())).isFalse();
            assertThat(revocations().countOf(subject.issuer()))
                    .isEqualTo(revocations().size());
        }
    }

    @Test
    void anIssuerAtItsLimitIsRefusedUntilRevocationsExpireAndLeavesRoomForOthers() {
        IntStream.range(0, MAX / 2).forEach(i -> revoke(subject("shop", "s" + i), 0));

        Outcome refused = revoke(ANN, LIFETIME_MS);

        assertThat(refused.message()).contains("not revoked", Revocations.MAX_SETTING);
        assertThat(revoke(subject("shop", "s0"), 0)).isEqualTo(Outcome.DONE);
        assertThat(revoke(subject("bank", "ann"), 0)).isEqualTo(Outcome.DONE);
        assertThat(revoke(ANN, LIFETIME_MS + 1)).isEqualTo(Outcome.DONE);
        assertThat(revocations().size()).isOne();
    }

    @Test
    void snapshotsKeepRevocationsAndTheirExpiry() throws IOException {
        revoke(ANN, 1);
        revoke(BOB, 2 * LIFETIME_MS);

        ClusterImage copy = ImageSnapshot.decode(new ImageSnapshot(cluster.image(), 0).encode(), "snapshot")
                .image();

        assertThat(revocations().expired()).isPositive();
        assertThat(copy.security().revocations()).isEqualTo(revocations());
    }

    @Test
    void aHundredThousandRevocationsAreReplayedOneByOne() {
        ClusterImage image = cluster.image();

        for (int i = 1; i <= 100_000; i++) {
            image = image.with(List.of(new MetadataRecord.SubjectRevoked(new SubjectId(0, 0, i), i, 0)), i);
        }

        assertThat(image.security().revocations().size()).isEqualTo(100_000);
    }
}
