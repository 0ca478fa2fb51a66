/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What to subscribe to: {@code Subscribe.to("orders").from(StartFrom.earliest()).filter("$.amount > 100")}. Immutable: each method gives a changed copy.
 */
public final class Subscribe {
    /** What of a record is sent besides its topic, partition and offset. */
    public enum Field {
        KEY,
        VALUE,
        HEADERS,
        TIMESTAMP;

        String onWire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final Duration COMMIT_INTERVAL = Duration.ofSeconds(5);

    private SortedMap<String, Set<Integer>> topics = new TreeMap<>();
    private StartFrom from = StartFrom.latest();
    private String filter;
    private boolean decodesKeys;
    private boolean decodesValues;
    private boolean conflates;
    private boolean notifiesCaughtUp;
    private Set<Field> fields = EnumSet.allOf(Field.class);
    private SlowReaderPolicy policy = SlowReaderPolicy.PAUSE;
    private Isolation isolation = Isolation.READ_COMMITTED;
    private long limit = Long.MAX_VALUE;
    private Optional<Duration> commitEvery = Optional.empty();
    private SubscriptionListener listener = SubscriptionListener.NONE;

    private Subscribe() {}

    private Subscribe(Subscribe other) {
        topics = other.topics;
        from = other.from;
        filter = other.filter;
        decodesKeys = other.decodesKeys;
        decodesValues = other.decodesValues;
        conflates = other.conflates;
        notifiesCaughtUp = other.notifiesCaughtUp;
        fields = other.fields;
        policy = other.policy;
        isolation = other.isolation;
        limit = other.limit;
        commitEvery = other.commitEvery;
        listener = other.listener;
    }

    /** All partitions of some topics. */
    public static Subscribe to(String... topics) {
        if (topics.length == 0) {
            throw new IllegalArgumentException("name at least one topic");
        }
        Subscribe subscribe = new Subscribe();
        for (String topic : topics) {
            subscribe.topics.put(Objects.requireNonNull(topic, "topic"), Set.of());
        }
        return subscribe;
    }

    /** Some partitions of a topic. */
    public static Subscribe toPartitions(String topic, int... partitions) {
        Subscribe subscribe = to(topic);
        Set<Integer> chosen = new TreeSet<>();
        for (int partition : partitions) {
            chosen.add(partition);
        }
        subscribe.topics.put(topic, chosen);
        return subscribe;
    }

    /** Where to begin. If not called: {@link StartFrom#latest}. */
    public Subscribe from(StartFrom start) {
        Subscribe changed = new Subscribe(this);
        changed.from = Objects.requireNonNull(start, "start");
        return changed;
    }

    /** Which records are sent: an expression of docs/reference/filters.md, evaluated on the node. */
    public Subscribe filter(String expression) {
        Subscribe changed = new Subscribe(this);
        changed.filter = Objects.requireNonNull(expression, "expression");
        return changed;
    }

    /** What is sent of a record. If not called: everything. */
    public Subscribe fields(Field... wanted) {
        Subscribe changed = new Subscribe(this);
        changed.fields = EnumSet.noneOf(Field.class);
        changed.fields.addAll(Set.of(wanted));
        return changed;
    }

    /** Keys with a registered schema arrive as JSON text, which the filter sees too. Others have a {@link Record#keyError}. */
    public Subscribe decodeKeys() {
        Subscribe changed = new Subscribe(this);
        changed.decodesKeys = true;
        return changed;
    }

    /** Values with a registered schema arrive as JSON text, which the filter sees too. Others have a {@link Record#valueError}. */
    public Subscribe decodeValues() {
        Subscribe changed = new Subscribe(this);
        changed.decodesValues = true;
        return changed;
    }

    /** What happens if the subscriber does not keep up. */
    public Subscribe policy(SlowReaderPolicy chosen) {
        Subscribe changed = new Subscribe(this);
        changed.policy = Objects.requireNonNull(chosen, "chosen");
        return changed;
    }

    /** For snapshots and tables: a subscriber that falls behind gets only the latest value of each key. */
    public Subscribe conflate() {
        Subscribe changed = new Subscribe(this);
        changed.conflates = true;
        return changed;
    }

    /** Asks for {@link SubscriptionListener#onCaughtUp}. Snapshots and tables call it in any case. */
    public Subscribe notifyCaughtUp() {
        Subscribe changed = new Subscribe(this);
        changed.notifiesCaughtUp = true;
        return changed;
    }

    /** What is seen of transactions. */
    public Subscribe isolation(Isolation chosen) {
        Subscribe changed = new Subscribe(this);
        changed.isolation = Objects.requireNonNull(chosen, "chosen");
        return changed;
    }

    /** Completes after this many records; not one more leaves the node. If not called, a subscription has no end. */
    public Subscribe limit(long records) {
        if (records < 0) {
            throw new IllegalArgumentException("limit " + records + " is negative");
        }
        Subscribe changed = new Subscribe(this);
        changed.limit = records;
        return changed;
    }

    /**
     * For groups: commits the records for which {@code onNext} has returned, this often and at the end; zero for never. Behind an operator
     * that buffers records, a crash then loses them. If not called, only what the program confirms is committed: see
     * {@link RecordPublisher#commit(Record)} and {@link RecordPublisher#forEach}.
     */
    public Subscribe commitEvery(Duration interval) {
        if (interval.isNegative() || (interval.toMillis() == 0 && !interval.isZero())) {
            throw new IllegalArgumentException(
                    "can't commit every " + interval + ": expected at least 1 ms, or zero for never");
        }
        Subscribe changed = new Subscribe(this);
        changed.commitEvery = Optional.of(interval);
        return changed;
    }

    /** Who is told of gaps, progress and lost connections. */
    public Subscribe listener(SubscriptionListener told) {
        Subscribe changed = new Subscribe(this);
        changed.listener = Objects.requireNonNull(told, "told");
        return changed;
    }

    /** Of each topic the partitions; none for all. */
    Map<String, Set<Integer>> topics() {
        return new LinkedHashMap<>(topics);
    }

    StartFrom from() {
        return from;
    }

    /** Null for all records. */
    String filter() {
        return filter;
    }

    Set<Field> fields() {
        return fields;
    }

    SlowReaderPolicy policy() {
        return policy;
    }

    Isolation isolation() {
        return isolation;
    }

    long limit() {
        return limit;
    }

    /** Zero if it never commits by itself, or is no group's. */
    Duration commitEvery() {
        return from instanceof StartFrom.Group ? commitEvery.orElse(COMMIT_INTERVAL) : Duration.ZERO;
    }

    boolean commitsByItself() {
        return !commitEvery().isZero();
    }

    /** Whether a delivered record counts as processed only when the program says so. */
    boolean needsConfirmation() {
        return from instanceof StartFrom.Group && commitEvery.isEmpty();
    }

    /** For a subscriber that has processed a record when {@code onNext} returns. */
    Subscribe confirmedByDelivery() {
        return needsConfirmation() ? commitEvery(COMMIT_INTERVAL) : this;
    }

    SubscriptionListener listener() {
        return listener;
    }

    boolean conflates() {
        return conflates;
    }

    boolean notifiesCaughtUp() {
        return notifiesCaughtUp;
    }

    boolean decodesKeys() {
        return decodesKeys;
    }

    boolean decodesValues() {
        return decodesValues;
    }
}
