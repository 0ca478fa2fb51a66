/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.file.FaultyLogFiles;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.NioLogFiles;
import io.sluice.testing.store.StoreContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderStoreTest extends StoreContract {
    @TempDir
    Path share;

    private Path root() {
        return share.resolve("tier");
    }

    @Override
    protected ObjectStore open() {
        return new FolderStore(root());
    }

    @Test
    void onlyTheOwnerCanReadObjects() throws IOException {
        put("a/key", "text");

        assertThat(mode(root().resolve("a/key"))).isEqualTo("rw-------");
        assertThat(List.of(mode(root()), mode(root().resolve("a")), mode(root().resolve(".work"))))
                .containsOnly("rwx------");
    }

    @Test
    void aSharedStoreFollowsTheUmask() throws IOException {
        FolderStore.shared(root()).put("a/key", ObjectStore.Content.of(ByteBuffer.allocate(1)));

        assertThat(mode(root().resolve("a/key"))).isEqualTo(mode(Files.createFile(share.resolve("file"))));
        assertThat(mode(root().resolve("a"))).isEqualTo(mode(Files.createDirectory(share.resolve("folder"))));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void readingCreatesNothing() throws IOException {
        assertThatThrownBy(() -> store.get("a/key", 0)).isInstanceOf(ObjectStore.NoSuchObjectException.class);
        assertThat(store.list("a/", "")).isEmpty();

        assertThat(share).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopySharesItsFileIfThereAreHardLinks(boolean hardLinks) throws IOException {
        put("a/source", "text");
        ObjectStore copier = hardLinks ? store : new FolderStore(root(), new FaultyLogFiles(new NioLogFiles(), 1));

        copier.copy("a/source", "b/copy");

        assertThat(text("b/copy")).isEqualTo("text");
        assertThat(Files.isSameFile(root().resolve("a/source"), root().resolve("b/copy")))
                .isEqualTo(hardLinks);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnmountedShareIsAnOutageUntilItIsBack(boolean mountPointStays) throws IOException {
        put("a/key", "text");
        assertThat(text("a/key")).isEqualTo("text");

        Files.move(root(), share.resolve("away"));
        if (mountPointStays) {
            Files.createDirectory(root());
        }

        for (ObjectStore node : List.of(store, other)) {
            List<ThrowingCallable> calls = List.of(
                    () -> node.get("a/key", 0),
                    () -> node.read("a/key", 0, ByteBuffer.allocate(1)),
                    () -> node.list("a/", ""),
                    () -> node.put("a/key", ObjectStore.Content.of(bytes("new"))),
                    () -> node.replace("b/key", bytes("new"), null),
                    () -> node.delete("a/key"));
            calls.forEach(call -> assertThatThrownBy(call)
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContainingAll(root().toString(), "mounted"));
        }
        assertThat(Files.deleteIfExists(root())).as("it is there, and empty").isEqualTo(mountPointStays);
        Files.move(share.resolve("away"), root());
        assertThat(text("a/key")).isEqualTo("text");
    }

    @Test
    void aRootThatIsAFileIsNamed() throws IOException {
        Files.createFile(root());

        assertThatThrownBy(() -> put("a/key", ""))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("a/key in the folder " + root());
    }

    @Test
    void foldersGoAwayWithTheirLastObjectAndBreakNoPut() throws Exception {
        inParallel(6, writer -> {
            for (int round = 0; round < 60; round++) {
                put("a/b/c/" + writer, "text");
                assertThat(other.list("a/", "")).contains("a/b/c/" + writer);
                other.delete("a/b/c/" + writer);
            }
            return null;
        });

        assertThat(root().toFile().list()).containsExactly(".work");
    }

    @Test
    void onlyDraftsOfDeadWritersAreRemoved() throws IOException {
        put("a/key", "");
        Path dead = Files.createFile(root().resolve(".work/dead.draft"));
        Path alive = Files.createFile(root().resolve(".work/alive.draft"));
        Files.setLastModifiedTime(dead, FileTime.from(Instant.now().minus(FolderStore.DRAFT_AGE_MAX.multipliedBy(2))));

        other.put("a/key", ObjectStore.Content.of(bytes("")));

        assertThat(dead).doesNotExist();
        assertThat(alive).exists();
    }

    @Test
    void aRefusedReplacementLeavesNoDraft() throws IOException {
        assertThatThrownBy(() -> store.replace("a/key", bytes(""), "old"))
                .isInstanceOf(ObjectStore.ConflictException.class);

        assertThat(root().resolve(".work")).isDirectoryNotContaining("glob:**.draft");
    }

    @Test
    void aClosedStoreCopiesNoMoreOfASegment() throws IOException {
        store.close();

        try (LogFile file = new NioLogFiles().open(Files.write(share.resolve("log"), new byte[1]))) {
            assertThatThrownBy(() -> store.put("a/key", new ObjectStore.Content(file, 0, 1, bytes(""))))
                    .hasMessageEndingWith("the store is closed");
        }

        assertThat(other.list("a/", "")).isEmpty();
        assertThat(root().resolve(".work")).isDirectoryNotContaining("glob:**.draft");
    }

    @Test
    void aPageHasNoObjectThatWasDeletedSinceThePageBefore() throws IOException {
        Path folder = Files.createDirectories(root().resolve("t"));
        for (int number = 1_000; number < 1_002 + ObjectStore.LIST_MAX; number++) {
            Files.createFile(folder.resolve(Integer.toString(number)));
        }
        assertThat(store.list("t/", "")).endsWith("t/1999");

        other.delete("t/2000");

        assertThat(store.list("t/", "t/1999")).containsExactly("t/2001");
        assertThat(store.list("t/", "t/1999")).as("asked again").containsExactly("t/2001");
    }

    @Test
    void keysAreOrderedAsTextAndHiddenFilesAreNone() throws IOException {
        List<String> keys = List.of("t/a-1/x", "t/a.b", "t/a/x", "t/a0");
        for (String key : keys) {
            put(key, "");
        }
        Files.createFile(root().resolve("t/.nfs0001"));

        for (int seen = 0; seen <= keys.size(); seen++) {
            assertThat(store.list("t/", seen == 0 ? "" : keys.get(seen - 1)))
                    .isEqualTo(keys.subList(seen, keys.size()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "../key", "a/../../key", ".work/0.lock"})
    void aKeyStaysAmongTheObjects(String key) {
        assertThatThrownBy(() -> put(key, "")).isInstanceOf(IllegalArgumentException.class);
    }
}
