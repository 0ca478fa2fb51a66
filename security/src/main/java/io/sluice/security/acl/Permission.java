/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

/** The effect of an ACL. DENY takes precedence. */
public enum Permission implements Coded {
    DENY(2),
    ALLOW(3);

    private final byte code;

    Permission(int code) {
        this.code = (byte) code;
    }

    @Override
    public byte code() {
        return code;
    }
}
