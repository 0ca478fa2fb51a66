/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.TopicFilter;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** The retained message of each MQTT topic, sorted by name. One thread changes it, and any may read it. */
final class RetainedTable {
    /** A step to the next name costs far less than a search, so only a longer run of misses is skipped. */
    private static final int MISSES_BEFORE_SEARCH = 8;

    private final ConcurrentNavigableMap<String, StoredMessage> messages = new ConcurrentSkipListMap<>();
    private final NavigableSet<StoredMessage> expiring =
            new TreeSet<>(Comparator.comparingLong(StoredMessage::expiresAtMs)
                    .thenComparing(each -> each.message().topic()));
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong version = new AtomicLong();
    private final long bytesMax;
    private volatile long messageBytesMax = Long.MAX_VALUE;

    RetainedTable(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void limitMessages(long weightMax) {
        messageBytesMax = weightMax;
    }

    StoredMessage get(String topic) {
        return messages.get(topic);
    }

    Collection<StoredMessage> all() {
        return messages.values();
    }

    int size() {
        return messages.size();
    }

    long bytes() {
        return bytes.get();
    }

    /** Rises after each change. */
    long version() {
        return version.get();
    }

    boolean admits(Message message) {
        if (message.payload().length == 0) {
            return true;
        }
        long growth = message.weight() - weightOf(get(message.topic()));
        return message.weight() <= messageBytesMax && (growth <= 0 || bytes() + growth <= bytesMax);
    }

    /**
     * Applies a message with the retain flag, unless the table has a later one.
     *
     * @return false if it is beyond the hard limit. Its topic then has no retained message, because the old one is stale
     */
    boolean apply(StoredMessage stored) {
        Message message = stored.message();
        StoredMessage known = get(message.topic());
        if (known != null && isLater(known, stored)) {
            return true;
        }
        boolean removes = message.payload().length == 0;
        long excess = bytes() + message.weight() - weightOf(known) - bytesMax;
        boolean fits =
                message.weight() <= messageBytesMax && (excess <= bytesMax || message.weight() <= weightOf(known));
        put(message.topic(), removes || !fits ? null : stored);
        return removes || fits;
    }

    /** Nodes read different partitions in different orders, and must still agree. */
    private static boolean isLater(StoredMessage one, StoredMessage other) {
        return one.partition().equals(other.partition())
                ? one.offset() >= other.offset()
                : one.timestampMs() > other.timestampMs();
    }

    /** @param stored null to remove the topic's message */
    void put(String topic, StoredMessage stored) {
        StoredMessage old = stored == null ? messages.remove(topic) : messages.put(topic, stored);
        if (old != null) {
            expiring.remove(old);
        }
        if (stored != null && stored.expiresAtMs() != Long.MAX_VALUE) {
            expiring.add(stored);
        }
        bytes.addAndGet(weightOf(stored) - weightOf(old));
        version.incrementAndGet();
    }

    void expire(long nowMs) {
        while (!expiring.isEmpty() && expiring.first().expiresAtMs() < nowMs) {
            put(expiring.first().message().topic(), null);
        }
    }

    void keepOnly(Predicate<StoredMessage> valid) {
        messages.forEach((topic, stored) -> {
            if (!valid.test(stored)) {
                put(topic, null);
            }
        });
    }

    private static long weightOf(StoredMessage stored) {
        return stored == null ? 0 : stored.message().weight();
    }

    StoredMessage next(TopicFilter filter, String afterTopic) {
        return next(filter, afterTopic, filter::matches);
    }

    /** @param matches called for each name that is visited */
    StoredMessage next(TopicFilter filter, String afterTopic, Predicate<String> matches) {
        if (TopicFilter.isTopicName(filter.text())) {
            return filter.text().compareTo(afterTopic) > 0 ? get(filter.text()) : null;
        }
        Iterator<StoredMessage> rest =
                messages.tailMap(afterTopic, false).values().iterator();
        for (int misses = 1; rest.hasNext(); misses++) {
            StoredMessage stored = rest.next();
            String topic = stored.message().topic();
            if (matches.test(topic)) {
                return stored;
            } else if (misses % MISSES_BEFORE_SEARCH == 0) {
                String candidate = candidateAfter(filter.text(), topic);
                if (candidate == null) {
                    return null;
                }
                rest = messages.tailMap(candidate, true).values().iterator();
            }
        }
        return null;
    }

    /** Given a topic that does not match, a higher name before which no other can match; null if none can. */
    static String candidateAfter(String filter, String topic) {
        if (topic.startsWith("$") && (filter.startsWith("+") || filter.startsWith("#"))) {
            return "%";
        }
        int at = 0;
        for (String level : filter.split("/", -1)) {
            if (at > topic.length()) {
                return topic + '\0';
            }
            int slash = topic.indexOf('/', at);
            int end = slash < 0 ? topic.length() : slash;
            if (!level.equals("+") && !(end - at == level.length() && topic.startsWith(level, at))) {
                String exact = topic.substring(0, at) + level;
                if (topic.compareTo(exact) < 0) {
                    return exact;
                }
                return topic.compareTo(exact + '/') < 0 ? exact + '/' : afterSubtree(topic, at);
            }
            at = end + 1;
        }
        return afterSubtree(topic, at);
    }

    /** The lowest name above all that share the levels before an index. The digit 0 follows the slash. */
    private static String afterSubtree(String topic, int at) {
        return at == 0 ? null : topic.substring(0, at - 1) + '0';
    }
}
