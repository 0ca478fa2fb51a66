/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/**
 * The latest record of each key, as a publisher of immutable maps for {@code java.util.concurrent.Flow} and
 * reactivestreams.org. Each subscriber has its own connection.
 *
 * <p>The first map comes when the snapshot is complete, and another after changes. A slow subscriber skips to the newest
 * map. After a lost connection no map comes until the new snapshot is complete.
 */
public final class TablePublisher
        implements Flow.Publisher<Map<String, Record>>, org.reactivestreams.Publisher<Map<String, Record>> {
    private final Consumer<Downstream<Map<String, Record>>> start;

    TablePublisher(Consumer<Downstream<Map<String, Record>>> start) {
        this.start = start;
    }

    /** The key in the maps for the key of a record: its text, or base64 if it is not valid UTF-8. */
    public static String key(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
                ? text
                : Base64.getEncoder().encodeToString(bytes);
    }

    @Override
    public void subscribe(Flow.Subscriber<? super Map<String, Record>> subscriber) {
        start.accept(Downstream.of(Objects.requireNonNull(subscriber, "subscriber")));
    }

    @Override
    public void subscribe(org.reactivestreams.Subscriber<? super Map<String, Record>> subscriber) {
        start.accept(Downstream.of(Objects.requireNonNull(subscriber, "subscriber")));
    }
}
