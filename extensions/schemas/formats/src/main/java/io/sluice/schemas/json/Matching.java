/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A bipartite matching by augmenting paths. It asks about few pairs if both lists have about the same order. */
final class Matching {
    private static final int NONE = -1;

    private final BiPredicate<Shape, Shape> fit;
    private final List<Shape> seekers;
    private final List<Shape> candidates;
    private final int[] partnerOf;
    private final Set<Integer> free = new LinkedHashSet<>();

    Matching(List<Shape> seekers, List<Shape> candidates, BiPredicate<Shape, Shape> fit) {
        this.seekers = seekers;
        this.candidates = candidates;
        this.fit = fit;
        partnerOf = new int[seekers.size()];
        Arrays.fill(partnerOf, NONE);
        IntStream.range(0, candidates.size()).forEach(free::add);
    }

    /** The index of the first seeker that gets no partner of its own. Call it once. */
    Optional<Integer> firstUnmatched() {
        for (int seeker = 0; seeker < seekers.size(); seeker++) {
            if (!place(seeker)) {
                return Optional.of(seeker);
            }
        }
        return Optional.empty();
    }

    Stream<Shape> freeCandidates() {
        return free.stream().map(candidates::get);
    }

    private boolean place(int newcomer) {
        Map<Integer, Integer> wantedBy = new HashMap<>();
        Queue<Integer> displaced = new ArrayDeque<>(List.of(newcomer));
        while (!displaced.isEmpty()) {
            int seeker = displaced.remove();
            for (int candidate : free) {
                if (fit.test(seekers.get(seeker), candidates.get(candidate))) {
                    wantedBy.put(candidate, seeker);
                    augment(candidate, wantedBy);
                    return true;
                }
            }
            for (int placed = 0; placed < newcomer; placed++) {
                int candidate = partnerOf[placed];
                if (fit.test(seekers.get(seeker), candidates.get(candidate))
                        && wantedBy.putIfAbsent(candidate, seeker) == null) {
                    displaced.add(placed);
                }
            }
        }
        return false;
    }

    private void augment(int end, Map<Integer, Integer> wantedBy) {
        free.remove(end);
        int candidate = end;
        while (candidate != NONE) {
            int seeker = wantedBy.get(candidate);
            int vacated = partnerOf[seeker];
            partnerOf[seeker] = candidate;
            candidate = vacated;
        }
    }
}
