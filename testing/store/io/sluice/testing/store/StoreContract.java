/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.LogCorruptException;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.ObjectStore.ConflictException;
import io.sluice.log.tier.ObjectStore.Content;
import io.sluice.log.tier.ObjectStore.NoSuchObjectException;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@link ObjectStore} promises. The test of each kind of store extends this class. */
public abstract class StoreContract {
    private static final int WRITERS = 6;

    protected ObjectStore store;

    /** The same objects, as another node sees them. */
    protected ObjectStore other;

    /** Each call in one test leads to the same objects, and at first there are none. */
    protected abstract ObjectStore open() throws IOException;

    @BeforeEach
    void openStores() throws IOException {
        store = open();
        other = open();
    }

    @AfterEach
    void closeStores() {
        store.close();
        other.close();
    }

    @Test
    void anObjectIsAPartOfAFileAndATail(@TempDir Path folder) throws IOException {
        byte[] bytes = new byte[3_000_000];
        new Random(Seed.get()).nextBytes(bytes);
        ByteBuffer tail = bytes("..tail").position(2);

        try (LogFile file = new NioLogFiles().open(Files.write(folder.resolve("log"), bytes))) {
            store.put("a/segment", new Content(file, 7, 2_500_001, tail));
        }

        ByteBuffer expected = ByteBuffer.allocate(2_500_005)
                .put(bytes, 7, 2_500_001)
                .put(bytes("tail"))
                .flip();
        assertThat(other.get("a/segment", 0).bytes()).isEqualTo(expected);
        assertThat(text(tail)).as("the content can be read again").isEqualTo("tail");
    }

    @Test
    void aFileThatEndsEarlyLeavesTheOldObject(@TempDir Path folder) throws IOException {
        put("a/key", "old");

        try (LogFile file = new NioLogFiles().open(Files.write(folder.resolve("log"), new byte[100]))) {
            assertThatThrownBy(() -> store.put("a/key", new Content(file, 10, 100, bytes("tail"))))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContaining("ends 10 bytes early");
        }

        assertThat(text("a/key")).isEqualTo("old");
        assertThat(store.list("a/", "")).containsExactly("a/key");
    }

    @Test
    void aPutOverwritesAndMayBeEmpty() throws IOException {
        put("key", "old");

        put("key", "");

        assertThat(text("key")).isEmpty();
    }

    @Test
    void rangesAreReadUpToTheLastByte() throws IOException {
        put("key", "0123456789");
        ByteBuffer into = ByteBuffer.allocateDirect(10).position(2).limit(6);

        store.read("key", 6, into);

        assertThat(into.hasRemaining()).isFalse();
        assertThat(text(into.position(2))).isEqualTo("6789");
        assertThat(text(store.get("key", 3).bytes())).isEqualTo("3456789");
        assertThat(text(store.get("key", 9).bytes())).isEqualTo("9");
    }

    @Test
    void anObjectThatEndsBeforeTheRangeIsCorrupt() throws IOException {
        put("key", "0123456789");

        for (long position : List.of(10L, 11L)) {
            assertThatThrownBy(() -> store.get("key", position)).isInstanceOf(LogCorruptException.class);
        }
        for (long position : List.of(7L, 10L, 11L)) {
            assertThatThrownBy(() -> store.read("key", position, ByteBuffer.allocate(4)))
                    .isInstanceOf(LogCorruptException.class);
        }
    }

    @Test
    void aDeletedObjectIsMissingAndCanBeDeletedAgain() throws IOException {
        put("a/b/key", "text");

        store.delete("a/b/key");

        assertThatThrownBy(() -> other.get("a/b/key", 0)).isInstanceOf(NoSuchObjectException.class);
        assertThatThrownBy(() -> other.get("a/b/key", 1)).isInstanceOf(NoSuchObjectException.class);
        assertThatThrownBy(() -> other.read("a/b/key", 0, ByteBuffer.allocate(1)))
                .isInstanceOf(NoSuchObjectException.class);
        other.delete("a/b/key");
        assertThat(other.list("a/", "")).isEmpty();
    }

    @Test
    void aReplacementNeedsTheCurrentVersion() throws IOException {
        String first = store.replace("a/manifest", bytes("one"), null);

        String second = other.replace(
                "a/manifest", bytes("two"), other.get("a/manifest", 0).version());

        assertThatThrownBy(() -> store.replace("a/manifest", bytes("late"), first))
                .isInstanceOf(ConflictException.class);
        assertThatThrownBy(() -> store.replace("a/manifest", bytes("new"), null))
                .isInstanceOf(ConflictException.class);
        assertThat(store.get("a/manifest", 0)).isEqualTo(new ObjectStore.Versioned(bytes("two"), second));
    }

    @Test
    void aReplacementDoesNotBringADeletedObjectBack() throws IOException {
        String version = store.replace("a/manifest", bytes("one"), null);
        other.delete("a/manifest");

        assertThatThrownBy(() -> store.replace("a/manifest", bytes("two"), version))
                .isInstanceOf(ConflictException.class);

        assertThat(store.list("a/", "")).isEmpty();
    }

    @Test
    void ofRacingReplacementsExactlyOneWins() throws Exception {
        String version = null;
        for (int round = 0; round < racers() * 2; round++) {
            String before = version;
            String name = "round " + round + ", writer ";
            CyclicBarrier start = new CyclicBarrier(racers());

            List<String> winners = inParallel(racers(), writer -> {
                start.await();
                try {
                    (writer % 2 == 0 ? store : other).replace("a/manifest", bytes(name + writer), before);
                    return name + writer;
                } catch (ConflictException lost) {
                    return null;
                }
            });

            assertThat(winners.stream().filter(Objects::nonNull)).containsExactly(text("a/manifest"));
            version = store.get("a/manifest", 0).version();
        }
    }

    /** How many writers race. There are twice as many rounds, and the first creates the object. */
    protected int racers() {
        return 16;
    }

    @Test
    void aListingHasTheKeysOfOneFolderAtAnyDepth() throws IOException {
        List<String> keys = List.of("t/0/a", "t/0/b/c", "t/1/a", "t/10/a", "t/z");
        for (String key : keys) {
            put(key, "");
        }
        put("s/a", "");
        put("t2/a", "");

        for (int seen = 0; seen <= keys.size(); seen++) {
            assertThat(store.list("t/", seen == 0 ? "" : keys.get(seen - 1)))
                    .isEqualTo(keys.subList(seen, keys.size()));
        }
        assertThat(store.list("t/", "t/0/gone")).isEqualTo(keys.subList(2, keys.size()));
        assertThat(store.list("t/1/", "")).containsExactly("t/1/a");
        assertThat(store.list("none/", "")).isEmpty();
    }

    @Test
    void aLongListingComesInPages() throws Exception {
        List<String> keys = IntStream.range(0, ObjectStore.LIST_MAX + 2)
                .mapToObj(number -> "t/%d/%04d".formatted(number / 600, number))
                .toList();
        inParallel(WRITERS, writer -> {
            for (int number = writer; number < keys.size(); number += WRITERS) {
                put(keys.get(number), "");
            }
            return null;
        });

        List<String> first = store.list("t/", "");

        assertThat(first).isEqualTo(keys.subList(0, ObjectStore.LIST_MAX));
        assertThat(store.list("t/", first.get(first.size() - 1)))
                .isEqualTo(keys.subList(ObjectStore.LIST_MAX, keys.size()));
    }

    /** The work of one of several threads. */
    protected interface Writer<T> {
        T run(int number) throws Exception;
    }

    protected static <T> List<T> inParallel(int count, Writer<T> writer) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(IntStream.range(0, count)
                    .<Callable<T>>mapToObj(number -> () -> writer.run(number))
                    .toList())) {
                results.add(result.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    protected void put(String key, String text) throws IOException {
        store.put(key, Content.of(bytes(text)));
    }

    protected String text(String key) throws IOException {
        return text(other.get(key, 0).bytes());
    }

    private static String text(ByteBuffer bytes) {
        return UTF_8.decode(bytes.duplicate()).toString();
    }

    protected static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }
}
