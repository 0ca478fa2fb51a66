/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides the steps of one round, which passes once over the damage of a log, oldest first. At each offset it asks the
 * sources in turn, and stays with one for as long as that has copies. It uses no clock, disk, network or thread.
 */
public final class RepairCore {
    /** Stands for the object store among the ids of brokers. */
    public static final int STORE = -1;

    /** What the driver does before it calls {@link #next} again. */
    sealed interface Step {}

    /** Ask the source, and report the outcome with {@link #copied}, {@link #lacks} or {@link #unknown}. */
    record Ask(int source, long from, long to) implements Step {}

    /** Put the pieces that were copied into the log. */
    record Install() implements Step {}

    /** No source has sent these offsets. */
    record Missing(long from, long to) implements Step {}

    record Done() implements Step {}

    private static final long NOTHING = -1;

    private final RepairRules rules;
    private final Deque<Integer> sources;
    private final Map<Integer, RepairAnswer.Unknown> unknown = new TreeMap<>();
    private long offset;
    private int untried;
    private long missingEnd;
    private long askedEnd = NOTHING;
    private boolean hasPieces;

    RepairCore(List<Integer> sources, RepairRules rules) {
        this.sources = new ArrayDeque<>(sources);
        this.rules = rules;
        moveTo(0);
    }

    /** @param damage of the log as it is now */
    Step next(List<Damage> damage) {
        Damage range =
                damage.stream().filter(each -> each.to() > offset).findFirst().orElse(null);
        if (hasPieces && (range == null || range.from() > offset || range.to() != askedEnd || untried == 0)) {
            hasPieces = false;
            return new Install();
        } else if (range == null) {
            return new Done();
        }
        if (range.from() > offset) {
            moveTo(range.from());
        }
        if (untried > 0) {
            askedEnd = range.to();
            return new Ask(sources.element(), offset, askedEnd);
        }
        Missing missing = new Missing(offset, Math.min(missingEnd, range.to()));
        moveTo(missing.to());
        return missing;
    }

    void copied(long endOffset) {
        hasPieces = true;
        moveTo(endOffset);
    }

    void lacks(long endOffset) {
        long lacked = Math.max(offset + 1, Math.min(endOffset, askedEnd));
        missingEnd = missingEnd == Long.MAX_VALUE ? lacked : rules.missingEnd(missingEnd, lacked);
        sources.add(sources.remove());
        untried--;
    }

    /** The copy did not fit. The fault may be this log's, so the records must not be given up. */
    void refused(long endOffset) {
        unknown.put(sources.element(), RepairAnswer.Unknown.BUSY);
        lacks(endOffset);
    }

    /** The source is not asked again in this round, because each question might take a timeout. */
    void unknown(RepairAnswer.Unknown why) {
        unknown.put(sources.remove(), why);
        untried--;
    }

    List<Integer> awaited() {
        return List.copyOf(unknown.keySet());
    }

    boolean hasUnfitSource() {
        return unknown.containsValue(RepairAnswer.Unknown.UNFIT);
    }

    /** The sources that must answer before anything is given up. */
    List<Integer> preventingGivingUp() {
        return awaited().stream()
                .filter(source -> rules.preventsGivingUp(unknown.get(source)))
                .toList();
    }

    private void moveTo(long next) {
        offset = next;
        untried = sources.size();
        missingEnd = Long.MAX_VALUE;
    }
}
