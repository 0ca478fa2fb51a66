/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.node.metrics.Meters;
import io.sluice.node.notice.Notice;
import io.sluice.node.notice.NoticeSource;
import io.sluice.security.access.Access;
import io.sluice.security.identity.UserText;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts, logs and reports the records that a retention or a purge has deleted before a reader read them. Thread-safe. */
public final class MissedRecords implements NoticeSource {
    private static final Logger LOG = LoggerFactory.getLogger(MissedRecords.class);
    private static final long SHOWN_MS = Duration.ofDays(1).toMillis();

    /** Further readers are only counted. */
    private static final int READERS_MAX = 1_000;

    private record Reader(String name, String topic) {}

    private record Missed(long records, long lastMs) {}

    private final Map<Reader, Missed> recent = new LinkedHashMap<>();
    private final LongAdder total = new LongAdder();
    private final InstantSource clock;

    public MissedRecords(Meters meters, InstantSource clock) {
        this.clock = clock;
        meters.counter(
                "retention.missed.records",
                "records that were deleted before a group, a queue or an MQTT session read them",
                total);
    }

    /** @param kind {@code group} or {@code queue} */
    public void add(String kind, String group, String topic, long records) {
        note(new Reader("the " + kind + " " + UserText.quoted(group), topic), records);
    }

    /** All sessions are one reader, or a fleet would crowd the groups out of the verdict. */
    public void addOfSession(String topic, long records) {
        note(new Reader("at least one MQTT session", topic), records);
    }

    private synchronized void note(Reader reader, long records) {
        total.add(records);
        forgetOld();
        Missed before = recent.get(reader);
        if (before == null && recent.size() == READERS_MAX) {
            return;
        } else if (before == null) {
            LOG.warn("{}: keep them longer, or read them sooner", text(reader, records));
        }
        recent.put(reader, new Missed(records + (before == null ? 0 : before.records()), clock.millis()));
    }

    @Override
    public synchronized Stream<Notice> notices(Access access) {
        forgetOld();
        return recent.keySet().stream()
                .map(reader -> new Notice(
                        Notice.Kind.MISSED,
                        false,
                        reader.topic(),
                        text(reader, recent.get(reader).records()),
                        "Keep the records of the topic longer, or read them sooner. This is shown for a day."))
                .toList()
                .stream();
    }

    private void forgetOld() {
        long oldestMs = clock.millis() - SHOWN_MS;
        recent.values().removeIf(missed -> missed.lastMs() < oldestMs);
    }

    private static String text(Reader reader, long records) {
        return reader.name() + " has missed " + records
                + (records == 1 ? " deleted record of " : " deleted records of ") + reader.topic();
    }
}
