/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.secret;

import io.sluice.security.Security;

/** The key with which the node encrypts the secrets of connectors, and its worker decrypts them. */
public final class CipherKey {
    /** Stored secrets depend on this text. */
    private static final String PURPOSE = "connect secrets";

    private CipherKey() {}

    public static byte[] of(Security security) {
        return security.permanentKey(PURPOSE).bytes();
    }
}
