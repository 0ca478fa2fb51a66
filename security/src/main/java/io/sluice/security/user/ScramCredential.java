/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.settings.value.Secret;
import java.math.BigInteger;

/**
 * What is stored of a password: enough to check a login, but not enough to log in.
 *
 * <pre>
 *   i8 mechanism, i32 iterations, bytes salt, bytes storedKey, bytes serverKey
 * </pre>
 */
public record ScramCredential(
        ScramMechanism mechanism, int iterations, Secret salt, Secret storedKey, Secret serverKey) {
    public static final int ITERATIONS_MIN = 4096;
    public static final int ITERATIONS_MAX = 16384;

    private static final int SALT_BITS = 130;

    /** Derives a credential with a new salt. */
    public static ScramCredential ofPassword(ScramMechanism mechanism, int iterations, Secret password) {
        return ofPassword(mechanism, iterations, saltOf(Secret.random().bytes()), password);
    }

    public static ScramCredential ofPassword(ScramMechanism mechanism, int iterations, Secret salt, Secret password) {
        return ofSaltedPassword(mechanism, iterations, salt, mechanism.saltedPassword(password, salt, iterations));
    }

    public static ScramCredential ofSaltedPassword(
            ScramMechanism mechanism, int iterations, Secret salt, Secret saltedPassword) {
        return new ScramCredential(
                mechanism,
                iterations,
                salt,
                Secret.of(mechanism.hash(mechanism.hmac(saltedPassword, "Client Key"))),
                Secret.of(mechanism.hmac(saltedPassword, "Server Key")));
    }

    /** The Java admin client's salts are 130 bits in base 36. Ours look the same, or they would reveal unknown users. */
    static Secret saltOf(byte[] random) {
        return Secret.of(new BigInteger(1, random)
                .shiftRight(random.length * Byte.SIZE - SALT_BITS)
                .toString(Character.MAX_RADIX));
    }

    /** Takes milliseconds. */
    public boolean accepts(Secret password) {
        return storedKey.matches(ofPassword(mechanism, iterations, salt, password).storedKey);
    }

    public void write(ByteWriter out) {
        out.i8(mechanism.code())
                .i32(iterations)
                .bytes(salt.bytes())
                .bytes(storedKey.bytes())
                .bytes(serverKey.bytes());
    }

    public static ScramCredential read(ByteReader in) {
        return new ScramCredential(
                readMechanism(in), in.i32(), Secret.of(in.bytes()), Secret.of(in.bytes()), Secret.of(in.bytes()));
    }

    public static ScramMechanism readMechanism(ByteReader in) {
        byte code = in.i8();
        return ScramMechanism.of(code)
                .orElseThrow(() -> new MetadataFormatException("unknown SCRAM mechanism " + code));
    }
}
