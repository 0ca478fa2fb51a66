/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;

/** Reads a child's output by lines. A child that prints without a line break must not fill the node's heap. */
final class OutputLines implements Closeable {
    static final int LINE_MAX_CHARS = 64 << 10;

    private final Reader reader;

    OutputLines(InputStream stream) {
        this.reader = new BufferedReader(new InputStreamReader(stream, UTF_8));
    }

    /** Null at the end. A longer line is cut, and says so. */
    String next() throws IOException {
        int next = reader.read();
        if (next < 0) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        long omitted = 0;
        for (; next >= 0 && next != '\n'; next = reader.read()) {
            if (line.length() == LINE_MAX_CHARS) {
                omitted++;
            } else if (next != '\r') {
                line.append((char) next);
            }
        }
        return omitted == 0 ? line.toString() : line + " [" + omitted + " more characters]";
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
