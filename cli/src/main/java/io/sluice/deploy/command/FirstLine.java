/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import io.sluice.cluster.config.SavedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** A name or a password in the first line of a file or a pipe, in any encoding of {@link SavedText}. */
public final class FirstLine {
    private FirstLine() {}

    /**
     * Empty if there is none. Does not wait for the end of a pipe, except in UTF-16, where a byte can't tell that a line ends.
     *
     * @param source for messages
     */
    public static String read(String source, InputStream in) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            bytes.write(next);
            if (next == '\n') {
                break;
            }
        }
        if (TextLines.isUtf16(bytes.toByteArray())) {
            in.transferTo(bytes);
        }
        SavedText saved;
        try {
            saved = SavedText.of(bytes.toByteArray());
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(source + ": " + e.getMessage());
        }
        if (saved.isGuessed()) {
            System.err.println("sluice: " + SavedText.guessed(source, "its first line"));
        }
        return saved.text().lines().findFirst().orElse("");
    }
}
