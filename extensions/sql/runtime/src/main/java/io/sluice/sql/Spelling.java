/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;

/** Finds the known name that an author probably meant. */
public final class Spelling {
    private Spelling() {}

    /** The end of a message about an unknown name: a sentence with a space before it, or nothing. */
    public static String hint(String unknown, Collection<String> known) {
        int allowed = Math.max(1, Math.min(3, unknown.length() / 3));
        return known.stream()
                .filter(name -> Math.abs(name.length() - unknown.length()) <= allowed && name.length() < 200)
                .filter(name -> distance(name, unknown) <= allowed)
                .min(Comparator.<String>comparingInt(name -> distance(name, unknown))
                        .thenComparing(Comparator.naturalOrder()))
                .map(name -> " Did you mean "
                        + (name.equals(name.toUpperCase(Locale.ROOT))
                                ? name
                                : Name.quoted(name).sql()) + "?")
                .orElse("");
    }

    /** The edit distance without regard to case. Two swapped letters count once. */
    private static int distance(String first, String second) {
        String a = first.toUpperCase(Locale.ROOT);
        String b = second.toUpperCase(Locale.ROOT);
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    cost[i][j] = i + j;
                    continue;
                }
                int replace = cost[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                cost[i][j] = Math.min(replace, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
                }
            }
        }
        return cost[a.length()][b.length()];
    }
}
