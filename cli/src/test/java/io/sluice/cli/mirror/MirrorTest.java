/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MirrorTest {
    private static final Set<String> TOPICS = Set.of(
            "shop.orders",
            "shop_orders",
            "_schemas",
            "__canary",
            "west.orders",
            "west.checkpoints.internal",
            "mm2-offset-syncs.west.internal");

    @Test
    void aMirrorWithAPrefixLeavesOutTheCopiesOfOtherMirrors() {
        assertThat(mirror(Mirror.Kind.PREFIX, null).select(TOPICS))
                .containsExactly("_schemas", "shop.orders", "shop_orders");
        assertThat(mirror(Mirror.Kind.MIGRATE, null).select(TOPICS))
                .containsExactly("_schemas", "shop.orders", "shop_orders", "west.orders");
    }

    @Test
    void aDotInANameIsADotAndOtherEntriesAreRegularExpressions() {
        assertThat(mirror(Mirror.Kind.MIGRATE, List.of("shop.orders", "_.*")).select(TOPICS))
                .containsExactly("_schemas", "shop.orders");
    }

    @ParameterizedTest
    @EnumSource(Mirror.Kind.class)
    void aMirrorIsReadBackFromItsConnector(Mirror.Kind kind) {
        Mirror mirror = mirror(kind, List.of("shop.orders", "a|b"));

        var settings = new ConnectorSettings(mirror, Map.of("sasl.mechanism", "PLAIN"), Map.of());

        assertThat(ConnectorSettings.mirror(settings.ofRecords(1, -1, 0))).isEqualTo(mirror);
        assertThat(settings.ofOffsets())
                .containsEntry("sluice.mirror", "east")
                .containsEntry("source.cluster.sasl.mechanism", "PLAIN");
    }

    @ParameterizedTest
    @CsvSource({"1048588,33554432", "50000000,50001024", "2147483647,104857600"})
    void theProducerAcceptsTheLargestRecord(long largest, String bytes) {
        var settings = new ConnectorSettings(mirror(Mirror.Kind.MIGRATE, null), Map.of(), Map.of());

        assertThat(settings.ofRecords(1, -1, largest))
                .containsEntry("producer.override.max.request.size", bytes)
                .containsEntry("producer.override.buffer.memory", bytes);
    }

    static Mirror mirror(Mirror.Kind kind, List<String> topics) {
        return new Mirror(
                "east",
                kind,
                "127.0.0.1:1",
                "id",
                Selection.of("--topics", topics),
                Selection.of("--groups", null),
                kind == Mirror.Kind.MIGRATE,
                "SASL_SSL");
    }
}
