/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.segment.SegmentFiles;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a segment or a page within its partition: {@code <base>-<end>-<epoch>.segment} or {@code .page}. Offsets
 * have 20 digits, so that a listing is in the order of the log.
 *
 * @param epoch of the leader that wrote it
 */
public record ObjectName(long baseOffset, long endOffset, int epoch, boolean isPage) {
    private static final Pattern FORM = Pattern.compile("0(\\d{19})-0(\\d{19})-(\\d{1,10})\\.(segment|page)");

    /** Empty for any other name. */
    public static Optional<ObjectName> parse(String name) {
        Matcher parts = FORM.matcher(name);
        try {
            return parts.matches()
                    ? Optional.of(new ObjectName(
                            Long.parseLong(parts.group(1)),
                            Long.parseLong(parts.group(2)),
                            Integer.parseInt(parts.group(3)),
                            parts.group(4).equals("page")))
                    : Optional.empty();
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return SegmentFiles.name(baseOffset, "-")
                + SegmentFiles.name(endOffset, "-")
                + epoch
                + (isPage ? ".page" : ".segment");
    }
}
