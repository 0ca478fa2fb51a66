/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.identity;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.security.engine.DerivedLogin;
import io.sluice.security.user.Logouts;
import io.sluice.settings.value.Principal;
import java.util.Optional;

/**
 * What a login has proven, and what is needed to tell later whether it is still valid.
 *
 * <pre>
 *   string type, string name, i64 expiresAtMs, i8 stored, i64 credentialId
 * </pre>
 *
 * @param expiresAtMs {@link #NEVER} if the credential does not expire
 * @param stored whether the user is stored in the metadata, and so can be deleted
 * @param credentialId changes with the password but reveals nothing about it; 0 if no password was used
 * @param sessionId names a login that a {@linkplain Logouts logout} can end, and is higher for later ones; otherwise
 *     {@link #NO_SESSION}. It is not written
 * @param job what acts for the user with a {@link DerivedLogin}. It is not written
 */
public record Identity(
        Principal principal, long expiresAtMs, boolean stored, long credentialId, long sessionId, Optional<Job> job) {
    public static final long NEVER = Long.MAX_VALUE;
    public static final long NO_SESSION = 0;
    public static final Identity ANONYMOUS = of(Principal.ANONYMOUS);

    /** The identity of a client that acts for itself. */
    public Identity(Principal principal, long expiresAtMs, boolean stored, long credentialId, long sessionId) {
        this(principal, expiresAtMs, stored, credentialId, sessionId, Optional.empty());
    }

    /** An identity that depends on no password and does not expire. */
    public static Identity of(Principal principal) {
        return new Identity(principal, NEVER, false, 0, NO_SESSION);
    }

    /** The same identity, expiring at the given time at the latest. */
    public Identity withExpiry(long atMs) {
        return new Identity(principal, Math.min(expiresAtMs, atMs), stored, credentialId, sessionId, job);
    }

    public Identity withSession(long id) {
        return new Identity(principal, expiresAtMs, stored, credentialId, id, job);
    }

    public Identity withoutConnector() {
        return new Identity(
                principal, expiresAtMs, stored, credentialId, sessionId, job.filter(Job.Query.class::isInstance));
    }

    public void write(ByteWriter out) {
        out.string(principal.type())
                .string(principal.name())
                .i64(expiresAtMs)
                .i8(stored ? 1 : 0)
                .i64(credentialId);
    }

    public static Identity read(ByteReader in) {
        return new Identity(new Principal(in.string(), in.string()), in.i64(), in.i8() != 0, in.i64(), NO_SESSION);
    }
}
