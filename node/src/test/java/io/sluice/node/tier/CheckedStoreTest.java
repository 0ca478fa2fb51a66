/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.NodeOptions;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.LogLines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class CheckedStoreTest {
    private static final String STORE = "s3://checked/sluice";
    private static final ObjectStore.Content CONTENT = ObjectStore.Content.of(ByteBuffer.allocate(3));

    private final class Metadata implements StoreIdentity {
        @Override
        public String clusterId() {
            return "c";
        }

        @Override
        public UUID storeId() {
            return lags ? null : storeId;
        }

        @Override
        public void awaitChanges() {
            lags = false;
        }

        @Override
        public UUID propose(UUID id) {
            beforeProposal.run();
            storeId = storeId == null ? id : storeId;
            return storeId;
        }

        @Override
        public boolean isShared() {
            return true;
        }
    }

    private final LogLines log = new LogLines(StoreOutages.class.getName());
    private final FaultyStore bucket = new FaultyStore();
    private final CheckedStore store = node(1, STORE, bucket);
    private Runnable beforeProposal = () -> {};
    private UUID storeId;
    private boolean lags;
    private long nowMs;

    private CheckedStore node(int id, String setting, FaultyStore its) {
        NodeOptions options = NodeOptions.of(
                        BrokerSettings.parse(Map.of("sluice.tier.store", setting)), Path.of("target", "unused"))
                .withBuckets(settings -> its);
        return new CheckedStore(new StoreLocation(options), new Metadata(), id, () -> Instant.ofEpochMilli(nowMs));
    }

    @BeforeEach
    void logRecoveries() {
        ((Logger) LoggerFactory.getLogger(StoreOutages.class)).setLevel(Level.INFO);
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    private static void assertRefused(CheckedStore refusing, String reason) {
        assertThatThrownBy(() -> refusing.get("manifest", 0))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void keysAreBelowTheClustersId() throws IOException {
        store.put("topics/a", CONTENT);
        store.put("topics/b", CONTENT);

        assertThat(bucket.objects.keys()).containsExactly("c/store-id", "c/topics/a", "c/topics/b");
        assertThat(store.list("topics/", "")).containsExactly("topics/a", "topics/b");
        assertThat(store.list("topics/", "topics/a")).containsExactly("topics/b");
        assertThat(store.uploadedBytes.sum()).isEqualTo(6);
    }

    @Test
    void aNodeWithAnotherStoreNeitherReadsNorWritesThere() throws IOException {
        store.put("a", CONTENT);
        FaultyStore empty = new FaultyStore();
        CheckedStore other = node(2, STORE, empty);

        assertRefused(other, "c/store-id is missing. Give all nodes the same sluice.tier.store");

        assertThat(other.isWrong()).isTrue();
        assertThat(empty.objects.keys()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoNodesThatRaceBothPassOnlyWithOneStore(boolean same) {
        CheckedStore faster = node(2, STORE, same ? bucket : new FaultyStore());
        beforeProposal = () -> {
            beforeProposal = () -> {};
            assertThatCode(() -> faster.put("a", CONTENT)).doesNotThrowAnyException();
        };

        Throwable failure = catchThrowable(() -> store.put("b", CONTENT));

        assertThat(failure == null).isEqualTo(same);
        assertThat(store.isWrong()).isEqualTo(!same);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeWhoseMetadataLagsAcceptsTheBackupOfItsCluster(boolean inspectsFirst) throws IOException {
        store.put("backup/metadata", CONTENT);
        CheckedStore other = node(2, STORE, bucket);
        lags = true;

        if (inspectsFirst) {
            other.inspect();
        }

        assertThat(other.list("backup/", "")).containsExactly("backup/metadata");
        assertThat(log.containing(STORE)).isEmpty();
    }

    @Test
    void aStoreWithTheBackupOfAnEarlierClusterIsNotAdopted() throws IOException {
        bucket.objects.put("c/backup/metadata", CONTENT);

        assertRefused(store, "the backup of an earlier cluster");

        assertThat(storeId).isNull();
        assertThat(bucket.objects.keys()).containsExactly("c/backup/metadata");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStoreThatIgnoresAConditionIsRefused(boolean ifMatch) {
        bucket.ignoresIfMatch = ifMatch;
        bucket.ignoresIfNoneMatch = !ifMatch;

        assertRefused(store, "ignores conditional writes");

        assertThat(storeId).isNull();
        assertThat(bucket.objects.keys()).isEmpty();
    }

    @Test
    void aProbeWhoseAnswersAreLostDoesNotConflictWithItself() throws IOException {
        bucket.repeatsWrites = true;

        store.put("a", CONTENT);

        assertThat(bucket.objects.keys()).containsExactly("c/a", "c/store-id");
        assertThat(log.containing(STORE)).isEmpty();
    }

    @Test
    void severalNodesDoNotAdoptTheDefaultFolderOfOne() {
        assertRefused(node(1, "", bucket), "only this node reaches it");

        assertThat(storeId).isNull();
    }

    @Test
    void anOutageCostsOneRequestASecondAndTwoLines() throws IOException {
        bucket.down = true;
        for (; nowMs < 3 * CheckedStore.CHECK_PAUSE_MS; nowMs += 10) {
            assertRefused(store, "no route");
        }
        assertThat(bucket.requests).isEqualTo(3);
        bucket.down = false;

        store.put("a", CONTENT);

        assertThat(log.containing(STORE))
                .satisfiesExactly(
                        line -> assertThat(line).contains("no route", "check the store"),
                        line -> assertThat(line).endsWith("works again"));
    }

    @Test
    void readsThatWorkDoNotEndAnOutageOfTheWrites() throws IOException {
        bucket.refusesPuts = true;

        for (; nowMs < 3 * StoreOutages.QUIET_MS; nowMs += 5_000) {
            assertThatThrownBy(() -> store.put("a", CONTENT)).hasMessage("access denied");
            store.get("store-id", 0);
        }

        assertThat(log.containing(STORE)).hasSize(1);
        assertThat(store.outages.failures.sum()).isEqualTo(6);
    }

    @Test
    void anOutageEndsAlthoughNobodyAsksAnyMore() {
        bucket.refusesPuts = true;
        assertThatThrownBy(() -> store.put("a", CONTENT)).hasMessage("access denied");
        assertThat(store.needsInspection()).isFalse();
        nowMs += StoreOutages.QUIET_MS;
        assertThat(store.needsInspection()).isTrue();

        store.inspect();

        assertThat(store.outages.isFailing()).isFalse();
        assertThat(store.needsInspection()).isFalse();
    }

    @Test
    void aClosedStoreGetsNoMoreRequests() throws IOException {
        store.put("a", CONTENT);

        store.close();

        assertThatThrownBy(() -> store.delete("a")).hasMessage("the node is stopping");
        assertThat(bucket.objects.keys()).contains("c/a");
        assertThat(store.outages.failures.sum()).isZero();
    }

    @Test
    void conflictsAndMissingObjectsAreNoFailures() {
        assertThatThrownBy(() -> store.get("a", 0)).isInstanceOf(ObjectStore.NoSuchObjectException.class);
        assertThatThrownBy(() -> store.replace("a", ByteBuffer.allocate(1), "old"))
                .isInstanceOf(ObjectStore.ConflictException.class);

        assertThat(store.outages.failures.sum()).isZero();
    }

    @Test
    void theCheckAfterTheStartDoesNotBindTheClusterToTheStore() {
        assertThat(store.needsInspection()).isTrue();

        store.inspect();

        assertThat(store.needsInspection()).isFalse();
        assertThat(storeId).isNull();
        assertThat(bucket.objects.keys()).isEmpty();
    }

    @Test
    void aStoreWithADamagedIdIsNotAdopted() throws IOException {
        bucket.objects.put("c/store-id", CONTENT);

        assertRefused(store, "c/store-id is damaged");

        assertThat(store.isWrong()).isTrue();
        assertThat(storeId).isNull();
    }
}
