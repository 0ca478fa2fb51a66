/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.store;

import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/** Objects in memory, without faults. It counts its requests, and still works after it was closed. Thread-safe. */
public final class MemoryStore implements ObjectStore {
    /** The methods of a store. */
    public enum Request {
        PUT,
        REPLACE,
        GET,
        READ,
        LIST,
        DELETE
    }

    private final NavigableMap<String, byte[]> objects = new TreeMap<>();
    private final Map<Request, Long> requests = new EnumMap<>(Request.class);

    /** Refused requests count too. */
    public synchronized long requests(Request kind) {
        return requests.getOrDefault(kind, 0L);
    }

    public synchronized long requests() {
        return requests.values().stream().mapToLong(Long::longValue).sum();
    }

    /** All keys in ascending order. This is not a request. */
    public synchronized List<String> keys() {
        return List.copyOf(objects.keySet());
    }

    /** A copy of an object, or null. This is not a request. */
    public synchronized ByteBuffer peek(String key) {
        byte[] bytes = objects.get(key);
        return bytes == null ? null : ByteBuffer.wrap(bytes.clone());
    }

    /** What an object with this content holds. A store that delays a write needs it, because the file may be gone by then. */
    public static ByteBuffer bytesOf(Content content) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(content.length()));
        bytes.limit((int) content.fileBytes());
        if (bytes.hasRemaining() && !content.file().readFully(bytes, content.position())) {
            throw new IOException("the local file ends " + bytes.remaining() + " bytes early");
        }
        return bytes.limit(bytes.capacity()).put(content.tail().duplicate()).flip();
    }

    @Override
    public synchronized void put(String key, Content content) throws IOException {
        count(Request.PUT);
        objects.put(key, array(content));
    }

    @Override
    public synchronized String replace(String key, ByteBuffer bytes, String version) throws IOException {
        count(Request.REPLACE);
        if (!Objects.equals(version, version(objects.get(key)))) {
            throw new ConflictException(key);
        }
        objects.put(key, array(Content.of(bytes)));
        return version(objects.get(key));
    }

    @Override
    public synchronized Versioned get(String key, long position) throws IOException {
        count(Request.GET);
        byte[] bytes = find(key, position == 0 ? 0 : position + 1);
        return new Versioned(ByteBuffer.wrap(Arrays.copyOfRange(bytes, (int) position, bytes.length)), version(bytes));
    }

    @Override
    public synchronized void read(String key, long position, ByteBuffer into) throws IOException {
        count(Request.READ);
        into.put(find(key, position + into.remaining()), (int) position, into.remaining());
    }

    @Override
    public synchronized List<String> list(String prefix, String after) {
        count(Request.LIST);
        return objects.tailMap(after.compareTo(prefix) > 0 ? after : prefix, false).keySet().stream()
                .takeWhile(key -> key.startsWith(prefix))
                .limit(LIST_MAX)
                .toList();
    }

    @Override
    public synchronized void delete(String key) {
        count(Request.DELETE);
        objects.remove(key);
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return "the store in memory";
    }

    private void count(Request kind) {
        requests.merge(kind, 1L, Long::sum);
    }

    private byte[] find(String key, long lengthMin) throws IOException {
        byte[] bytes = objects.get(key);
        if (bytes == null) {
            throw new NoSuchObjectException(key);
        }
        if (bytes.length < lengthMin) {
            throw new LogCorruptException("object " + key + " ends early, after " + bytes.length + " bytes");
        }
        return bytes;
    }

    private static byte[] array(Content content) throws IOException {
        ByteBuffer bytes = bytesOf(content);
        byte[] array = new byte[bytes.remaining()];
        bytes.get(array);
        return array;
    }

    /** A digest, as in S3: equal content has the same version. */
    private static String version(byte[] bytes) {
        return bytes == null ? null : UUID.nameUUIDFromBytes(bytes).toString();
    }
}
