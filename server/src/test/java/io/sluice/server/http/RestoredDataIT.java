/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.http.Rest.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.scrub.ScrubService;
import io.sluice.server.schemas.PatientRegistry;
import io.sluice.server.stored.StoredVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored data of a node that was restored once, and has lists of segments, a cleaner's marks and a scrubber's state. */
@Tag("slow")
class RestoredDataIT {
    private static final Rest REST = new Rest();
    private static final List<String> PAYMENTS =
            List.of("0 {\"amount\":1}", "1 {\"amount\":2}", "100000000000002 {\"amount\":3}");

    @TempDir
    Path data;

    @BeforeEach
    void unpack() throws Exception {
        StoredVersion.unpack("version-1-level-10-restored", data);
    }

    @Test
    void itOpensWholeAndAScrubIsClean() throws Exception {
        try (SluiceBroker broker = builder(data).start()) {
            assertThat(read(broker, "pay", "&value=schema")).isEqualTo(PAYMENTS);
            assertThat(read(broker, "keys", ""))
                    .containsExactly("0 \"kept\"", "4 \"new\"", "5 \"later\"", "6 \"last\"");

            ScrubService scrub = broker.broker().node().service(ScrubService.class);
            Long stored = scrub.report().check().completed();
            assertThat(stored).isNotNull();
            scrub.start(Integer.MAX_VALUE).join();
            await("the scrub").until(() -> !stored.equals(scrub.report().check().completed()));
            assertThat(scrub.report().damage()).isEmpty();
            assertThat(scrub.report().resolved()).isEmpty();
        }
    }

    @Test
    void aDeletedSegmentIsNotTakenForCompaction() throws Exception {
        try (Stream<Path> files = Files.walk(data.resolve("topics/keys"))) {
            for (Path file : files.filter(one -> one.getFileName().toString().matches("0{20}\\..*"))
                    .toList()) {
                Files.delete(file);
            }
        }

        try (SluiceBroker broker = builder(data).start()) {
            ScrubService scrub = broker.broker().node().service(ScrubService.class);
            await("the damage is reported")
                    .untilAsserted(() -> assertThat(scrub.report().damage())
                            .map(range -> range.topic() + "@" + range.firstOffset())
                            .containsExactly("keys@0"));
        }
    }

    @Test
    void itsStoreRestoresWithTheSchemas(@TempDir Path empty) throws Exception {
        try (SluiceBroker broker =
                builder(empty).config("sluice.tier.restore", "true").start()) {
            assertThat(read(broker, "pay", "&value=schema")).isEqualTo(PAYMENTS);
            assertThat(REST.get(broker, "/subjects/other/versions/1").path("id").asInt())
                    .isEqualTo(1_010_000_001);
            assertThat(REST.get(broker, "/v1/topics/pay").findValuesAsText("end"))
                    .containsExactly("200000000000003");
        }
    }

    private SluiceBroker.Builder builder(Path folder) {
        return PatientRegistry.apply(SluiceBroker.builder())
                .dataDirectory(folder)
                .config("sluice.tier.store", data.resolve("tier").toString());
    }

    private static List<String> read(SluiceBroker broker, String topic, String options) throws Exception {
        List<String> records = new ArrayList<>();
        long next = 0;
        JsonNode page;
        do {
            page = REST.get(broker, "/v1/topics/" + topic + "/partitions/0/records?offset=" + next + options);
            page.path("records").forEach(record -> records.add(record.path("offset") + " " + record.path("value")));
            next = page.path("next").asLong();
        } while (next < page.path("end").asLong());
        return records;
    }
}
