/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * The sessions that one principal has ended by logging out. A signed cookie stays valid by itself, so the cluster has to
 * remember these until they have expired.
 *
 * <pre>
 *   list of i64 session id, i64 expiresAtMs
 * </pre>
 *
 * @param sessions the newest {@value #SESSIONS_MAX} ids, in ascending order
 * @param expiresAtMs when the last of the sessions expires
 */
public record Logouts(List<Long> sessions, long expiresAtMs) {
    /** A full list also ends all older sessions of its principal, so forgetting one never makes it valid again. */
    public static final int SESSIONS_MAX = 1_000;

    public static final Logouts NONE = new Logouts(List.of(), 0);

    public boolean ends(long sessionId) {
        return Collections.binarySearch(sessions, sessionId) >= 0
                || (sessions.size() >= SESSIONS_MAX && sessionId < sessions.get(0));
    }

    /** These and one more session. */
    public Logouts with(long sessionId, long sessionExpiresAtMs) {
        TreeSet<Long> newest = new TreeSet<>(sessions);
        newest.add(sessionId);
        if (newest.size() > SESSIONS_MAX) {
            newest.pollFirst();
        }
        return new Logouts(List.copyOf(newest), Math.max(expiresAtMs, sessionExpiresAtMs));
    }

    public void write(ByteWriter out) {
        out.list(sessions, ByteWriter::i64).i64(expiresAtMs);
    }

    public static Logouts read(ByteReader in) {
        return new Logouts(in.list(ByteReader::i64), in.i64());
    }
}
