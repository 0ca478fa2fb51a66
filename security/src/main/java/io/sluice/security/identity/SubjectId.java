/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.identity;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.settings.value.Principal;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Names a subject of grants by a hash, so that the metadata has entries of a fixed size, and no names of customers.
 *
 * <pre>
 *   i64 issuer          the start of the SHA-256 of: string type, string name of the principal
 *   i64 high, i64 low   the start of the SHA-256 of: the same, string subject
 * </pre>
 */
public record SubjectId(long issuer, long high, long low) {
    public static SubjectId of(Principal issuer, String subject) {
        ByteWriter names = new ByteWriter().string(issuer.type()).string(issuer.name());
        long ofIssuer = hash(names).getLong();
        ByteBuffer ofBoth = hash(names.string(subject));
        return new SubjectId(ofIssuer, ofBoth.getLong(), ofBoth.getLong());
    }

    private static ByteBuffer hash(ByteWriter names) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(names.toBytes()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    public void write(ByteWriter out) {
        out.i64(issuer).i64(high).i64(low);
    }

    public static SubjectId read(ByteReader in) {
        return new SubjectId(in.i64(), in.i64(), in.i64());
    }
}
