/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Made-up logins and patterns. Each is a function of the seed and its number, so the check can compute it again. */
record Input(long seed, Schedule logins, Schedule patterns) {
    static final int WITHIN_MS = 30_000;

    /** The input begins before the run, so that a short run has matches at both edges of the window too. */
    static final int BEGIN_MS = -WITHIN_MS - 1_000;

    private static final int ACCOUNTS = 1_000_000;
    private static final List<Integer> EDGES = List.of(-WITHIN_MS - 1, -WITHIN_MS, 0, WITHIN_MS, WITHIN_MS + 1);
    private static final List<String> REASONS = List.of("guessed passwords", "botnet", "open proxy", "stolen card");

    private long random(long number, int field, long bound) {
        return new SplittableRandom((seed << 44) + number * 4 + field).nextLong(bound);
    }

    String account(long login) {
        return "user" + random(login, 0, ACCOUNTS);
    }

    /** An address logs in about twice a minute, so a pattern may match several logins. */
    String loginAddress(long login) {
        long address = random(login, 1, Math.min(1 << 24, 30L * logins.perSecond()));
        return "10." + (address >> 16) + "." + (address >> 8 & 255) + "." + (address & 255);
    }

    /** That of an earlier or later login. Every second pattern aims at an edge of the window, or at its own time. */
    String patternAddress(long pattern) {
        long distance = pattern % 2 == 0
                ? EDGES.get((int) random(pattern, 2, EDGES.size()))
                : random(pattern, 2, 2 * WITHIN_MS) - WITHIN_MS;
        return loginAddress(logins.first(patterns.time(pattern) + distance));
    }

    String reason(long pattern) {
        return REASONS.get((int) random(pattern, 3, REASONS.size()));
    }

    /** What the query must find in the input before this time. */
    List<Alert> alerts(long endMs) {
        Map<String, List<Long>> byAddress = new HashMap<>();
        for (long pattern = patterns.first(BEGIN_MS); pattern < patterns.first(endMs); pattern++) {
            byAddress
                    .computeIfAbsent(patternAddress(pattern), address -> new ArrayList<>())
                    .add(pattern);
        }
        List<Alert> alerts = new ArrayList<>();
        for (long login = logins.first(BEGIN_MS); login < logins.first(endMs); login++) {
            String address = loginAddress(login);
            for (long pattern : byAddress.getOrDefault(address, List.of())) {
                if (Math.abs(logins.time(login) - patterns.time(pattern)) <= WITHIN_MS) {
                    alerts.add(new Alert(login, pattern, account(login), address, reason(pattern)));
                }
            }
        }
        return alerts;
    }

    /** When the later of its two records is due. */
    long time(Alert alert) {
        return Math.max(logins.time(alert.login()), patterns.time(alert.pattern()));
    }
}
