/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.append;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.BatchTooLargeException;
import io.sluice.log.batch.Compression;
import io.sluice.log.batch.CorruptBatchException;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.batch.Decompressors;
import io.sluice.log.batch.NativeLibraryException;
import io.sluice.log.batch.RecordScan;
import io.sluice.log.batch.RecordValidator;
import java.nio.ByteBuffer;

/**
 * What a batch must fulfil before it may enter a log, checked where it lies. Changes nothing in the buffer but a header
 * whose largest timestamp is not that of its records. Not thread-safe.
 */
public final class AppendChecks {
    private final Decompressors decompressors;
    private final RecordScan scan = new RecordScan();
    private final RecordValidator validator;

    public AppendChecks(Decompressors decompressors) {
        this(decompressors, null);
    }

    /** @param validator also judges each record; may be null */
    public AppendChecks(Decompressors decompressors, RecordValidator validator) {
        this.decompressors = decompressors;
        this.validator = validator;
    }

    /**
     * Checks every batch between position and limit, which stay.
     *
     * @return null if all are good
     */
    public Rejected check(ByteBuffer batches, AppendOrigin origin, LogConfig config, long nowMs) {
        if (!batches.hasRemaining()) {
            return new Rejected(ErrorCode.INVALID_RECORD, "the request contains no batch for this partition");
        }
        int at = batches.position();
        while (at < batches.limit()) {
            Rejected fault = checkFrame(batches, at, config, origin);
            if (fault == null && origin == AppendOrigin.CLIENT) {
                fault = checkClientHeader(batches, at);
            }
            if (fault == null && origin != AppendOrigin.REPLICATION) {
                fault = checkReadable(batches, at, origin, config, nowMs);
            }
            if (fault != null) {
                return fault;
            }
            at += (int) BatchHeader.sizeInBytes(batches, at);
        }
        return null;
    }

    /** Is it a whole batch with the right CRC? */
    private static Rejected checkFrame(ByteBuffer batches, int at, LogConfig config, AppendOrigin origin) {
        int left = batches.limit() - at;
        if (left < BatchHeader.SIZE) {
            return corrupt("incomplete batch: " + left + " bytes, but a header alone takes " + BatchHeader.SIZE);
        }
        byte magic = BatchHeader.magic(batches, at);
        if (magic != BatchHeader.MAGIC_V2) {
            return new Rejected(
                    magic == 0 || magic == 1 ? ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT : ErrorCode.CORRUPT_MESSAGE,
                    "batch format version " + magic + " is not supported, only version 2");
        }
        long size = BatchHeader.sizeInBytes(batches, at);
        if (size < BatchHeader.SIZE || size > left) {
            return corrupt("batch has the wrong length: its header says " + size + " bytes, " + left + " were sent");
        }
        if (origin == AppendOrigin.CLIENT && size > config.maxMessageBytes()) {
            return tooLarge(size, config);
        }
        if (origin != AppendOrigin.REPLICATION && size > config.segmentBytes()) {
            return new Rejected(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "batch of " + size + " bytes is larger than segment.bytes=" + config.segmentBytes());
        }
        if (!BatchHeader.isCrcValid(batches, at)) {
            return corrupt("the batch's CRC is wrong");
        }
        if (Compression.ofId(BatchHeader.codecId(batches, at)) == null) {
            return new Rejected(
                    ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                    "unknown compression codec " + BatchHeader.codecId(batches, at));
        }
        if (BatchHeader.recordCount(batches, at) < 0 || BatchHeader.lastOffsetDelta(batches, at) < 0) {
            return invalid("batch of " + BatchHeader.recordCount(batches, at)
                    + " records has the invalid last offset delta " + BatchHeader.lastOffsetDelta(batches, at));
        }
        return null;
    }

    /** Is each batch within {@code max.message.bytes}? */
    static Rejected checkSizes(ByteBuffer batches, LogConfig config) {
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeInBytes(batches, at)) {
            if (BatchHeader.sizeInBytes(batches, at) > config.maxMessageBytes()) {
                return tooLarge(BatchHeader.sizeInBytes(batches, at), config);
            }
        }
        return null;
    }

    private static Rejected tooLarge(long size, LogConfig config) {
        return new Rejected(
                ErrorCode.MESSAGE_TOO_LARGE,
                "batch of " + size + " bytes is larger than max.message.bytes=" + config.maxMessageBytes());
    }

    /** What a client may not send. */
    private static Rejected checkClientHeader(ByteBuffer batches, int at) {
        if (BatchHeader.isControl(batches, at)) {
            return invalid("clients may not send control batches");
        }
        if (BatchHeader.isLogAppendTime(batches, at)) {
            return new Rejected(ErrorCode.INVALID_TIMESTAMP, "clients may not set the timestamp type to LogAppendTime");
        }
        boolean hasProducer = BatchHeader.producerId(batches, at) != BatchHeader.NO_PRODUCER_ID;
        if (hasProducer && (BatchHeader.baseSequence(batches, at) < 0 || BatchHeader.producerEpoch(batches, at) < 0)) {
            return invalid("batch of producer " + BatchHeader.producerId(batches, at) + " has epoch "
                    + BatchHeader.producerEpoch(batches, at) + " and sequence "
                    + BatchHeader.baseSequence(batches, at));
        }
        if (BatchHeader.isTransactional(batches, at) && !hasProducer) {
            return invalid("transactional batch without a producer id");
        }
        // The coordinator is asked about the first batch only.
        int first = batches.position();
        if (BatchHeader.isTransactional(batches, at)
                && (!BatchHeader.isTransactional(batches, first)
                        || BatchHeader.producerId(batches, at) != BatchHeader.producerId(batches, first)
                        || BatchHeader.producerEpoch(batches, at) != BatchHeader.producerEpoch(batches, first))) {
            return invalid("the batches for one partition must belong to the same transaction");
        }
        return null;
    }

    private Rejected checkReadable(ByteBuffer batches, int at, AppendOrigin origin, LogConfig config, long nowMs) {
        try {
            return checkRecords(batches, at, origin, config, nowMs);
        } catch (BatchTooLargeException e) {
            return new Rejected(ErrorCode.MESSAGE_TOO_LARGE, e.getMessage());
        } catch (NativeLibraryException e) {
            return new Rejected(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, "the broker " + e.getMessage());
        } catch (CorruptBatchException e) {
            return invalid(e.getMessage());
        }
    }

    /** Are they records, with offsets that count up, times within the bounds, and keys where the topic is compacted? */
    private Rejected checkRecords(ByteBuffer batches, int at, AppendOrigin origin, LogConfig config, long nowMs)
            throws CorruptBatchException {
        int count = BatchHeader.recordCount(batches, at);
        if (count == 0 || BatchHeader.lastOffsetDelta(batches, at) != count - 1) {
            return invalid("batch of " + count + " records has the wrong last offset delta "
                    + BatchHeader.lastOffsetDelta(batches, at));
        }
        Compression codec = Compression.ofId(BatchHeader.codecId(batches, at));
        int size = (int) BatchHeader.sizeInBytes(batches, at);
        ByteBuffer body = batches.slice(at + BatchHeader.SIZE, size - BatchHeader.SIZE);
        boolean keysNeeded = config.compact() && !BatchHeader.isControl(batches, at);
        boolean timesChecked = origin == AppendOrigin.CLIENT && !config.logAppendTime();
        if (validator == null) {
            scan(codec, body, count, BatchHeader.baseTimestamp(batches, at), null);
        }
        if (validator != null
                || (keysNeeded && scan.firstKeyless() >= 0)
                || (timesChecked && isOutOfTime(config, nowMs))) {
            RecordFaults faults = new RecordFaults(config, keysNeeded, timesChecked, nowMs, validator);
            scan(codec, body, count, BatchHeader.baseTimestamp(batches, at), faults);
            if (faults.any()) {
                return faults.rejected(count);
            }
        }
        if (origin == AppendOrigin.CLIENT
                && codec != Compression.NONE
                && scan.largestBytes() > config.maxRecordBytes()) {
            return invalid("record of " + scan.largestBytes() + " bytes is larger than max.decompressed.message.bytes="
                    + config.maxRecordBytes());
        }
        if (!config.logAppendTime() && BatchHeader.maxTimestamp(batches, at) != scan.maxTimestampMs()) {
            BatchHeader.stampMaxTimestamp(batches, at, scan.maxTimestampMs());
        }
        return null;
    }

    private void scan(Compression codec, ByteBuffer body, int count, long baseTimestampMs, RecordScan.Visitor visitor)
            throws CorruptBatchException {
        if (codec == Compression.NONE) {
            scan.scan(body, count, baseTimestampMs, visitor);
            return;
        }
        Decompressor decompressor = decompressors.borrow();
        try {
            scan.scan(decompressor.decompressStrictly(codec, body), count, baseTimestampMs, visitor);
        } finally {
            decompressors.giveBack(decompressor);
        }
    }

    private boolean isOutOfTime(LogConfig config, long nowMs) {
        return RecordFaults.isOutOfTime(scan.maxTimestampMs(), config, nowMs)
                || (scan.minTimestampMs() != Long.MAX_VALUE
                        && RecordFaults.isOutOfTime(scan.minTimestampMs(), config, nowMs));
    }

    private static Rejected corrupt(String message) {
        return new Rejected(ErrorCode.CORRUPT_MESSAGE, message);
    }

    private static Rejected invalid(String message) {
        return new Rejected(ErrorCode.INVALID_RECORD, message);
    }
}
