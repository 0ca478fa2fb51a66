/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Requires one value, and counts the records that it is asked about. */
record ValueFilter(ByteBuffer value, AtomicInteger calls) implements IndexedFilter {
    private static final RecordField VALUE = Record::value;

    ValueFilter(String value) {
        this(ByteBuffer.wrap(LogRig.bytes(value)), new AtomicInteger());
    }

    SubscriptionRequest request(SlowReaderPolicy policy) {
        return LogRig.with(policy, this, LogRig.EARLIEST);
    }

    @Override
    public boolean matches(String topic, int partition, Record record) {
        calls.incrementAndGet();
        return value.equals(record.value());
    }

    @Override
    public Optional<RequiredValues> required(String topic) {
        return Optional.of(new RequiredValues(VALUE, Set.of(value)));
    }
}
