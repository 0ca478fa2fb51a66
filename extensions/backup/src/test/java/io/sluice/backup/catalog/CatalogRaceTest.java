/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.tier.ObjectStore;
import io.sluice.testing.OwnThread;
import io.sluice.testing.Seed;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Coordinators that all believe they lead share a store whose requests fail, lose their answers, or arrive late. */
class CatalogRaceTest {
    private static final int SEEDS = Integer.getInteger("sluice.catalog.seeds", 50);
    private static final int COORDINATORS = 3;
    private static final int JOBS = 8;

    enum Mistake {
        NONE,
        COMMITS_TO_THE_LATEST_CATALOG,
        SWEEPS_LATER_SERIALS,
        SWEEPS_WITHOUT_A_WRITE
    }

    @TempDir
    Path folder;

    @Test
    void listedBackupsAreAlwaysWholeAndNoOrphanStays() throws Exception {
        assertThat(run(Mistake.NONE, SEEDS)).as("commits").isGreaterThan(SEEDS);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aPlantedMistakeIsFound(Mistake mistake) {
        assertThatThrownBy(() -> run(mistake, 2_000)).hasStackTraceContaining("a listed backup is not whole");
    }

    private int run(Mistake mistake, int seeds) throws Exception {
        int commits = 0;
        try (SampleBackups samples = new SampleBackups(folder)) {
            for (int i = 0; i < seeds; i++) {
                try {
                    commits += new Race(samples, new SplittableRandom(Seed.get() + i), mistake).run();
                } catch (AssertionError | CompletionException violation) {
                    throw new AssertionError("with -Dsluice.seed=" + (Seed.get() + i), violation);
                }
            }
        }
        return commits;
    }

    /** Only one thread runs at a time, and the seed chooses it. */
    private static final class Race {
        private final MemoryStore store = new MemoryStore();
        private final List<Semaphore> turns = new ArrayList<>();
        private final List<Callable<?>> late = new ArrayList<>();
        private final Set<BackupInfo> committed = new HashSet<>();
        private final Set<BackupInfo> unwanted = new HashSet<>();
        private final SampleBackups samples;
        private final SplittableRandom random;
        private final Mistake mistake;

        Race(SampleBackups samples, SplittableRandom random, Mistake mistake) {
            this.samples = samples;
            this.random = random;
            this.mistake = mistake;
        }

        int run() throws Exception {
            Stream.generate(() -> new Semaphore(0)).limit(COORDINATORS).forEach(turns::add);
            CompletableFuture<Void> all = CompletableFuture.allOf(turns.stream()
                    .map(turn -> CompletableFuture.runAsync(() -> coordinate(turn), OwnThread::start))
                    .toArray(CompletableFuture[]::new));
            passTurn();
            all.join();
            while (!late.isEmpty()) {
                deliverLate();
            }
            BackupCatalog last = BackupCatalog.read(store).begin();
            assertThat(SampleBackups.sweep(store, last)).isEmpty();
            assertThat(Set.copyOf(store.keys())).isEqualTo(SampleBackups.assertWhole(store));
            assertThat(committed)
                    .allMatch(backup ->
                            unwanted.contains(backup) || last.backups().contains(backup));
            return committed.size();
        }

        private void passTurn() {
            if (!turns.isEmpty()) {
                turns.get(random.nextInt(turns.size())).release();
            }
        }

        private void coordinate(Semaphore turn) {
            turn.acquireUninterruptibly();
            ObjectStore faulty = (ObjectStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {ObjectStore.class},
                    (self, method, arguments) -> request(turn, method, arguments));
            try {
                for (int i = 0; i < JOBS; i++) {
                    try {
                        job(faulty);
                    } catch (IOException expected) {
                        // The job ends where it is, like one that was killed.
                    }
                }
            } finally {
                turns.remove(turn);
                passTurn();
            }
        }

        private void job(ObjectStore faulty) throws IOException {
            BackupCatalog catalog = BackupCatalog.read(faulty);
            if (mistake == Mistake.SWEEPS_WITHOUT_A_WRITE) {
                SampleBackups.sweep(faulty, catalog);
            }
            if (catalog.backups().isEmpty() || random.nextInt(3) > 0) {
                catalog = create(faulty, catalog.begin());
            } else {
                BackupInfo backup =
                        catalog.backups().get(random.nextInt(catalog.backups().size()));
                unwanted.add(backup);
                catalog = catalog.remove(backup);
            }
            long serialMax = mistake == Mistake.SWEEPS_LATER_SERIALS ? Long.MAX_VALUE : catalog.lastSerial();
            new Sweep(faulty, catalog.backups(), serialMax, line -> {}).run(() -> {});
        }

        private BackupCatalog create(ObjectStore faulty, BackupCatalog begun) throws IOException {
            BackupInfo backup;
            try {
                backup = samples.upload(
                        faulty,
                        begun,
                        random.ints(random.nextInt(1, 4), 1, SampleBackups.LENGTHS + 1)
                                .toArray());
            } catch (IOException failure) {
                return begun;
            }
            BackupCatalog catalog =
                    mistake == Mistake.COMMITS_TO_THE_LATEST_CATALOG ? BackupCatalog.read(faulty) : begun;
            catalog = catalog.commit(backup, old -> random.nextInt(8) == 0 && unwanted.add(old));
            committed.add(backup);
            return catalog;
        }

        private Object request(Semaphore turn, Method method, Object[] arguments) throws Exception {
            if (random.nextInt(20) == 0) {
                passTurn();
                turn.acquireUninterruptibly();
            }
            if (!late.isEmpty() && random.nextInt(20) == 0) {
                deliverLate();
            }
            switch (random.nextInt(method.getName().equals("replace") ? 8 : 150)) {
                case 0 -> throw new IOException("not sent");
                case 1 -> apply(method, arguments);
                case 2 -> late.add(() -> apply(method, arguments));
                default -> {
                    return apply(method, arguments);
                }
            }
            throw new IOException("no answer");
        }

        private void deliverLate() throws Exception {
            try {
                late.remove(random.nextInt(late.size())).call();
            } catch (IOException expected) {
                // Nobody waits for the answer.
            }
        }

        private Object apply(Method method, Object[] arguments) throws Exception {
            try {
                Object answer = method.invoke(store, arguments);
                if (Set.of("replace", "delete").contains(method.getName())) {
                    SampleBackups.assertWhole(store);
                }
                return answer;
            } catch (InvocationTargetException refusal) {
                throw (Exception) refusal.getCause();
            }
        }
    }
}
