/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A folder or a bucket. Keys are paths with slashes. Every request blocks, gives up if it makes no progress, and may be made by many threads.
 * An {@link IOException} from a change says nothing about its outcome: it may have happened, or happen later.
 */
public interface ObjectStore extends AutoCloseable {
    /** The most keys in one answer of {@link #list}. */
    int LIST_MAX = 1_000;

    /** A part of a file, followed by some bytes. It can be read more than once. */
    record Content(LogFile file, long position, long fileBytes, ByteBuffer tail) {
        /** Content without a file. */
        public static Content of(ByteBuffer bytes) {
            return new Content(null, 0, 0, bytes);
        }

        public long length() {
            return fileBytes + tail.remaining();
        }
    }

    /** @param version changes with the content. Only that of a whole object is good for {@link #replace} */
    record Versioned(ByteBuffer bytes, String version) {}

    /** The object does not exist, although its bucket or folder does. */
    final class NoSuchObjectException extends IOException {
        public NoSuchObjectException(String key) {
            super("object " + key + " is missing in the store");
        }
    }

    /** The condition of {@link #replace} did not hold. An earlier attempt of the same call may still have succeeded. */
    final class ConflictException extends IOException {
        public ConflictException(String key) {
            super("object " + key + " was changed by another writer");
        }
    }

    /** Creates or overwrites an object, completely or not at all. It is durable when this returns. */
    void put(String key, Content content) throws IOException;

    /**
     * Like {@link #put}, with the content of another object. A store for large objects does this without downloading them.
     *
     * @throws NoSuchObjectException if the source does not exist
     */
    default void copy(String from, String to) throws IOException {
        put(to, Content.of(get(from, 0).bytes()));
    }

    /**
     * Writes an object only if it has not changed. Of several racing calls with one version, at most one succeeds.
     *
     * @param version null if the object must not exist
     * @return the new version
     */
    String replace(String key, ByteBuffer bytes, String version) throws IOException;

    /**
     * An object from a position to its end, for what is small.
     *
     * @throws LogCorruptException if the position is above 0 and the object ends at or before it
     */
    Versioned get(String key, long position) throws IOException;

    /**
     * Fills the buffer from a position of an object.
     *
     * @throws LogCorruptException if the object ends before
     */
    void read(String key, long position, ByteBuffer into) throws IOException;

    /**
     * The next keys below a folder at any depth, in ascending order. Empty at the end.
     *
     * @param prefix ends with a slash
     * @param after the last key of the answer before, or "" for the first
     */
    List<String> list(String prefix, String after) throws IOException;

    /** Does nothing if the object does not exist. */
    void delete(String key) throws IOException;

    /** Whether its last requests have failed. Does not block. */
    default boolean isFailing() {
        return false;
    }

    /** Whether it is known not to be the store that the other nodes use. Does not block. */
    default boolean isWrong() {
        return false;
    }

    /** A long upload that is under way fails soon. Does not wait for that. */
    @Override
    void close();
}
