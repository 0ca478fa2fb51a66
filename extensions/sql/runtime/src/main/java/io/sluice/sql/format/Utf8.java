/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** Java decodes bytes that are not UTF-8 without an error, which makes different texts equal. */
public final class Utf8 {
    private Utf8() {}

    /** @param text the decoded data, or a part of it */
    public static boolean isDamaged(String text, byte[] data) {
        return text.indexOf('\uFFFD') >= 0 && !Arrays.equals(new String(data, UTF_8).getBytes(UTF_8), data);
    }
}
