/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

/** How the name in an ACL selects resources. */
public enum PatternType implements Coded {
    /** The resource with this name, or all resources if the name is {@code *}. */
    LITERAL(3),
    /** The resources whose names start with this name. */
    PREFIXED(4);

    private final byte code;

    PatternType(int code) {
        this.code = (byte) code;
    }

    @Override
    public byte code() {
        return code;
    }
}
