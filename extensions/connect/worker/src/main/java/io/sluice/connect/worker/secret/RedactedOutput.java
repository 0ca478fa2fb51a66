/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Passes UTF-8 text on without its secrets. It holds a line back until its end, because a secret may come in parts. */
final class RedactedOutput extends OutputStream {
    /** A longer line is passed on in parts. */
    private static final int LINE_BYTES_MAX = 1 << 20;

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final OutputStream out;
    private final KnownSecrets secrets;

    RedactedOutput(OutputStream out, KnownSecrets secrets) {
        this.out = out;
        this.secrets = secrets;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        int end = offset + length;
        int rest = end;
        while (rest > offset && bytes[rest - 1] != '\n') {
            rest--;
        }
        line.write(bytes, offset, rest - offset);
        if (rest > offset || line.size() > LINE_BYTES_MAX) {
            out.write(secrets.hide(line.toString(UTF_8)).getBytes(UTF_8));
            out.flush();
            line.reset();
        }
        line.write(bytes, rest, end - rest);
    }
}
