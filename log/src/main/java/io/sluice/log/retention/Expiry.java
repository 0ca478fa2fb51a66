/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.retention;

import io.sluice.log.LogConfig;
import java.time.Instant;

/**
 * Foresees that a retention that somebody has set would delete a record as soon as it is written. The default
 * retention counts from a record's arrival, so it never does.
 *
 * @param retentionMs negative if no timestamp is too old
 */
public record Expiry(long retentionMs) {
    public static final Expiry NEVER = new Expiry(-1);

    public static Expiry of(LogConfig config) {
        return of(config.retentionMs(), config.delete(), config.logAppendTime());
    }

    /** @param deletes whether the cleanup policy lets the retention delete records */
    public static Expiry of(long retentionMs, boolean deletes, boolean logAppendTime) {
        return retentionMs >= 0 && deletes && !logAppendTime ? new Expiry(retentionMs) : NEVER;
    }

    /** @param timestampMs negative for a record without one */
    public boolean covers(long timestampMs, long nowMs) {
        return retentionMs >= 0 && timestampMs >= 0 && nowMs - timestampMs > retentionMs;
    }

    /** Says why a record is refused, and what to do. */
    public String refusal(String topic, long timestampMs) {
        return "its timestamp " + timestampMs + " (" + Instant.ofEpochMilli(timestampMs)
                + ") is older than retention.ms="
                + retentionMs + " of the topic " + topic + " allows, so it would be deleted at once;"
                + " raise retention.ms, or leave out the timestamp";
    }
}
