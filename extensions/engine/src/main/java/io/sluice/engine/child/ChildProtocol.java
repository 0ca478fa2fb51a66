/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;

/**
 * What a node and its child send each other. Both come from one distribution, so there is no version.
 *
 * <pre>
 *   standard input    int32 count, then count times: key, value (each an int32 length and UTF-8)
 *                     then one byte for each probe; the end of the input means "stop"
 *   standard output   sluice-engine ready PORT
 *                     sluice-engine alive HEAP_USED HEAP_MAX      the answer to a probe, in bytes
 *                     sluice-engine failed REASON                 before it exits
 *   standard error    the log; "DATE TIME WARN " or "DATE TIME ERROR " begins a warning
 * </pre>
 *
 * The log has a stream of its own, so that the text of a record can never pass for a message.
 */
public final class ChildProtocol {
    public static final String READY = "sluice-engine ready ";
    public static final String ALIVE = "sluice-engine alive ";
    public static final String FAILED = "sluice-engine failed ";
    public static final int PROBE = '?';

    /** The setting with the value that the header {@code Authorization} of every request must have. */
    public static final String AUTHORIZATION = "sluice.engine.authorization";

    /** The header that names the principal on whose behalf the node asks, URL-encoded. */
    public static final String PRINCIPAL_HEADER = "Sluice-Principal";

    private ChildProtocol() {}

    public static void writeSettings(Map<String, String> settings, OutputStream to) throws IOException {
        DataOutputStream out = new DataOutputStream(to);
        out.writeInt(settings.size());
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            write(setting.getKey(), out);
            write(setting.getValue(), out);
        }
        out.flush();
    }

    static Map<String, String> readSettings(InputStream from) throws IOException {
        DataInputStream in = new DataInputStream(from);
        Map<String, String> settings = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            String key = read(in);
            settings.put(key, read(in));
        }
        return settings;
    }

    private static void write(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String read(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return new String(bytes, UTF_8);
    }
}
