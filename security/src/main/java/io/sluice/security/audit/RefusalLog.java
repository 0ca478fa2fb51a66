/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.audit;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one example of each cause of a refusal or a loss a minute, because clients can repeat a mistake thousands of times.
 * Thread-safe.
 */
public final class RefusalLog {
    /** The node has far fewer causes. The limit only bounds the damage if a cause contains the text of a client by mistake. */
    static final int CAUSES_MAX = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Object FURTHER_CAUSES = new Object();
    private static final int LINE_LENGTH_MAX = 1_000;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
    private static final Pattern VARIABLE = Pattern.compile("-?\\d+|[:\"].*", Pattern.DOTALL);

    private final Map<Object, Long> loggedAtNanos = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    public RefusalLog() {
        this(System::nanoTime);
    }

    RefusalLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** The fixed part of a sentence of the node: what comes before a colon or a quotation mark, without numbers. */
    public static String causeOf(String sentence) {
        return VARIABLE.matcher(sentence).replaceAll("");
    }

    /**
     * @param cause one of a fixed set of values, and never the text of a client
     * @param line must not contain credentials
     */
    public void warn(Object cause, Supplier<String> line) {
        if (isDue(cause)) {
            String text = line.get();
            String cut = text.length() <= LINE_LENGTH_MAX ? text : text.substring(0, LINE_LENGTH_MAX) + "...";
            LOG.warn("{}", UNPRINTABLE.matcher(cut).replaceAll("?"));
        }
    }

    /** Whether the caller is to log this example itself, as for another level. */
    public boolean isDue(Object cause) {
        long nowNanos = nanoTime.getAsLong();
        Long last = loggedAtNanos.get(cause);
        return (last == null || nowNanos - last >= INTERVAL_NANOS) && claim(cause, nowNanos);
    }

    private synchronized boolean claim(Object cause, long nowNanos) {
        loggedAtNanos.values().removeIf(last -> nowNanos - last >= INTERVAL_NANOS);
        if (loggedAtNanos.size() < CAUSES_MAX) {
            return loggedAtNanos.putIfAbsent(cause, nowNanos) == null;
        } else if (loggedAtNanos.putIfAbsent(FURTHER_CAUSES, nowNanos) == null) {
            LOG.warn("More than {} causes of refusals within a minute. The metrics count the further ones", CAUSES_MAX);
        }
        return false;
    }
}
