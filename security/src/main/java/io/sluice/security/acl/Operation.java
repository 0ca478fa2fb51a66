/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

/** What a client does with a resource. A set of operations is an {@code int} with one bit for each, as in Kafka's protocol. */
public enum Operation implements Coded {
    /** In an ACL, stands for every operation. */
    ALL(2),
    READ(3),
    WRITE(4),
    CREATE(5),
    DELETE(6),
    ALTER(7),
    DESCRIBE(8),
    CLUSTER_ACTION(9),
    DESCRIBE_CONFIGS(10),
    ALTER_CONFIGS(11),
    IDEMPOTENT_WRITE(12),
    CREATE_TOKENS(13),
    DESCRIBE_TOKENS(14),
    TWO_PHASE_COMMIT(15);

    public static final int EVERY = -1;

    private final byte code;

    Operation(int code) {
        this.code = (byte) code;
    }

    @Override
    public byte code() {
        return code;
    }

    public boolean isIn(int operations) {
        return (operations & bit()) != 0;
    }

    public int bit() {
        return 1 << code;
    }

    /** The operations that an ACL with this operation decides. Only ALLOW implies other operations. */
    int covers(Permission permission) {
        if (this == ALL) {
            return EVERY;
        }
        int implied = switch (this) {
            case READ, WRITE, DELETE, ALTER -> DESCRIBE.bit();
            case ALTER_CONFIGS -> DESCRIBE_CONFIGS.bit();
            default -> 0;
        };
        return permission == Permission.ALLOW ? bit() | implied : bit();
    }
}
