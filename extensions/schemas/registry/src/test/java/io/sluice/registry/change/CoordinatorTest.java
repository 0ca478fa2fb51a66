/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.partition.AppendReply;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.node.metrics.Meters;
import io.sluice.registry.store.RegistryImage;
import io.sluice.registry.store.RegistryLimits;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.Stubs;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinatorTest {
    private static final int TIMEOUT_MS = 20;

    private final List<AppendReply> appends = new ArrayList<>();
    private Consumer<Consumer<Boolean>> confirmation = reply -> reply.accept(true);
    private Optional<PartitionHandle> leader = Optional.of(partition());
    private boolean owned = true;
    private long committed;
    private long nowMs;

    private final Coordinator coordinator = new Coordinator(
            new Coordinator.Replica(
                    () -> owned,
                    () -> leader,
                    offset -> CompletableFuture.completedFuture(offset <= committed),
                    () -> RegistryImage.EMPTY,
                    () -> 0),
            Runnable::run,
            new RegistryLimits(
                    BrokerSettings.parse(Map.of(RegistryLimits.TIMEOUT_MS, Integer.toString(TIMEOUT_MS))),
                    new Meters(new SimpleMeterRegistry(), 1)),
            () -> Instant.ofEpochMilli(nowMs));

    @Test
    void aFollowerServesNothing() {
        leader = Optional.empty();

        assertServesNothing();
    }

    @Test
    void aDeposedLeaderServesNothing() {
        confirmation = reply -> reply.accept(false);

        assertServesNothing();
    }

    @Test
    void aLeaderThatIsCutOffServesNothing() {
        confirmation = reply -> {};

        assertServesNothing();
    }

    @Test
    void theTopicOfAnotherRegistryIsNotWritten() {
        owned = false;

        assertThat(refusal(submit())).isEqualTo(RegistryError.NO_LEADER);
        assertThat(appends).isEmpty();
    }

    /** After NO_LEADER, the sender would repeat a change that may have been written. */
    @ParameterizedTest
    @CsvSource({"REQUEST_TIMED_OUT, TIMED_OUT", "NOT_LEADER_OR_FOLLOWER, WRITE_FAILED"})
    void anUnconfirmedWriteIsReported(ErrorCode error, RegistryError expected) {
        CompletableFuture<Outcome> outcome = submit();

        appends.get(0).onAppended(new AppendResult.Rejected(error, "not committed"));

        assertThat(refusal(outcome)).isEqualTo(expected);
    }

    @Test
    void nothingIsDecidedUntilTheImageHasAWriteThatTimedOut() {
        CompletableFuture<Outcome> first = submit();
        appends.get(0).onAppended(new AppendResult.Rejected(ErrorCode.REQUEST_TIMED_OUT, "not committed"));
        assertThat(refusal(first)).isEqualTo(RegistryError.TIMED_OUT);
        assertThat(refusal(submit())).isEqualTo(RegistryError.NO_LEADER);

        committed = 1;
        CompletableFuture<Outcome> later = submit();
        commit(1);

        assertThat(later.thenApply(Outcome::nextOffset)).isCompletedWithValue(2L);
    }

    @Test
    void aChangeThatHasWaitedTooLongIsDropped() {
        CompletableFuture<Outcome> first = submit();
        CompletableFuture<Outcome> second = submit();
        assertThat(second).isNotDone();

        nowMs += TIMEOUT_MS;
        commit(0);

        assertThat(first).isCompleted();
        assertThat(appends).hasSize(1);
        assertThat(refusal(second)).isEqualTo(RegistryError.NO_LEADER);
    }

    private void assertServesNothing() {
        assertThat(refusal(coordinator.end())).isEqualTo(RegistryError.NO_LEADER);
        assertThat(refusal(submit())).isEqualTo(RegistryError.NO_LEADER);
        assertThat(appends).isEmpty();
    }

    private CompletableFuture<Outcome> submit() {
        return coordinator.submit(() -> new Change.SetMode("orders", "READONLY", false));
    }

    private void commit(int offset) {
        committed = offset + 1L;
        appends.get(offset).onAppended(new AppendResult.Appended(offset, offset, -1, 0));
    }

    private static RegistryError refusal(CompletableFuture<Outcome> outcome) {
        Throwable failure = outcome.handle((done, failed) -> RegistryException.unwrap(failed))
                .orTimeout(Patience.WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        assertThat(failure).isInstanceOf(RegistryException.class);
        return ((RegistryException) failure).error();
    }

    @SuppressWarnings("unchecked")
    private PartitionHandle partition() {
        Class<?>[] types = {PartitionHandle.class};
        return (PartitionHandle) Proxy.newProxyInstance(types[0].getClassLoader(), types, (self, method, arguments) -> {
            switch (method.getName()) {
                case "confirmLeads" -> confirmation.accept((Consumer<Boolean>) arguments[0]);
                case "append" -> appends.add((AppendReply) arguments[4]);
                case "view" -> {
                    return Stubs.stub(LogView.class, Map.of("logEndOffset", (long) appends.size()));
                }
                default -> throw new UnsupportedOperationException(method.getName());
            }
            return null;
        });
    }
}
