/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.settings.value.Secret;
import java.security.MessageDigest;
import java.util.function.Supplier;

/**
 * The random keys that all nodes share through the metadata.
 *
 * @param permanent derives values that must never change, such as the salts of unknown users
 * @param current signs cookies and tickets
 * @param previous is still accepted, so that a rotation ends no session
 */
public record ClusterSecret(Secret permanent, Secret current, Secret previous) {
    public static ClusterSecret create(Supplier<Secret> keys) {
        Secret signing = keys.get();
        return new ClusterSecret(keys.get(), signing, signing);
    }

    public ClusterSecret rotated(Secret next) {
        return new ClusterSecret(permanent, next, current);
    }

    public byte[] sign(String purpose, byte[] data) {
        return current.mac(purpose.getBytes(UTF_8), data);
    }

    public boolean verify(String purpose, byte[] data, byte[] signature) {
        return MessageDigest.isEqual(sign(purpose, data), signature)
                || MessageDigest.isEqual(previous.mac(purpose.getBytes(UTF_8), data), signature);
    }

    public byte[] derive(String purpose, String user, byte[] data) {
        return permanent.mac(purpose.getBytes(UTF_8), user.getBytes(UTF_8), data);
    }
}
