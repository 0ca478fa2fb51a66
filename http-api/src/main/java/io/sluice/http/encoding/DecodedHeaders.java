/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.encoding;

import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.http.record.SchemaCodec;
import io.sluice.log.batch.Record;
import java.util.AbstractList;
import java.util.List;

/**
 * The headers of a record that has passed a {@link SchemaCodec}, together with the outcome. {@link Record} belongs to
 * the Java API and has no place for it. Here it passes filters, buffers and queues, and costs other records nothing.
 */
public final class DecodedHeaders extends AbstractList<Record.Header> implements RecordDecoder.Attempt {
    /** What the JVM takes for this object, and for an outcome. */
    private static final int OBJECT_BYTES = 32;

    public static final Outcome NO_REGISTRY = Outcome.failed("This node has no schema registry");

    /**
     * What became of a key or value.
     *
     * @param error why it still has the stored bytes; null if it is JSON
     * @param retriable whether the registry could not be asked
     */
    public record Outcome(int schemaId, String error, boolean retriable) {
        public static Outcome failed(String error) {
            return new Outcome(-1, error, false);
        }
    }

    private final List<Record.Header> headers;
    private final Outcome key;
    private final Outcome value;

    /** An outcome is null where there was nothing to decode. */
    public DecodedHeaders(List<Record.Header> headers, Outcome key, Outcome value) {
        this.headers = headers;
        this.key = key;
        this.value = value;
    }

    /** Null if the key or value is null, or has another encoding than {@code schema}. */
    public static Outcome outcome(Record record, Side side, Encoding encoding) {
        if (encoding != Encoding.SCHEMA || side.of(record) == null) {
            return null;
        } else if (record.headers() instanceof DecodedHeaders decoded) {
            return side == Side.KEY ? decoded.key : decoded.value;
        }
        return NO_REGISTRY;
    }

    /** No filter can judge such a key or value, and to leave its record out could hide one that matches. */
    public static boolean isUndecided(Record record, Side side) {
        Outcome outcome = outcome(record, side, Encoding.SCHEMA);
        return outcome != null && outcome.retriable();
    }

    @Override
    public boolean isUndecided() {
        return (key != null && key.retriable()) || (value != null && value.retriable());
    }

    @Override
    public List<Record.Header> ofKeyOnly() {
        return new DecodedHeaders(List.of(), key, null);
    }

    @Override
    public int annotationBytes() {
        return OBJECT_BYTES + sizeOf(key) + sizeOf(value);
    }

    private static int sizeOf(Outcome outcome) {
        return outcome == null
                ? 0
                : OBJECT_BYTES + (outcome.error() == null ? 0 : outcome.error().length());
    }

    @Override
    public Record.Header get(int index) {
        return headers.get(index);
    }

    @Override
    public int size() {
        return headers.size();
    }
}
