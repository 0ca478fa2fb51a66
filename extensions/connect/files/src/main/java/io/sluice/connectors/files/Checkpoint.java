/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How far a partition is stored. It holds the newest files until they exist under their own names.
 *
 * <pre>
 * {"topicId": "...", "nextOffset": 42, "fileBytes": {"NAME": 123, ...}}   one line
 * the content of these files, in the same order
 * </pre>
 *
 * @param files by their names below the topic's folder
 */
record Checkpoint(String topicId, long nextOffset, Map<String, ByteBuffer> files) {
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Head(String topicId, long nextOffset, Map<String, Integer> fileBytes) {}

    /** Empty if the bytes are no checkpoint. */
    static Optional<Checkpoint> decode(ByteBuffer bytes) {
        try {
            var line = new ByteArrayOutputStream();
            for (byte next = bytes.get(); next != '\n'; next = bytes.get()) {
                line.write(next);
            }
            Head head = JSON.readValue(line.toByteArray(), Head.class);
            Map<String, ByteBuffer> files = new LinkedHashMap<>();
            head.fileBytes().forEach((name, length) -> {
                files.put(name, bytes.slice(bytes.position(), length));
                bytes.position(bytes.position() + length);
            });
            return Optional.of(new Checkpoint(head.topicId(), head.nextOffset(), files));
        } catch (IOException | RuntimeException damaged) {
            return Optional.empty();
        }
    }

    ByteBuffer encode() throws IOException {
        Map<String, Integer> fileBytes = new LinkedHashMap<>();
        files.forEach((name, content) -> fileBytes.put(name, content.remaining()));
        byte[] head = JSON.writeValueAsBytes(new Head(topicId, nextOffset, fileBytes));
        int length = fileBytes.values().stream().reduce(head.length + 1, Math::addExact);
        ByteBuffer bytes = ByteBuffer.allocate(length).put(head).put((byte) '\n');
        files.values().forEach(content -> bytes.put(content.duplicate()));
        return bytes.flip();
    }
}
