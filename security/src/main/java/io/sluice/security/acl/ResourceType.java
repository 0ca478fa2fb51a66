/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import static io.sluice.security.acl.Operation.ALTER;
import static io.sluice.security.acl.Operation.ALTER_CONFIGS;
import static io.sluice.security.acl.Operation.CLUSTER_ACTION;
import static io.sluice.security.acl.Operation.CREATE;
import static io.sluice.security.acl.Operation.CREATE_TOKENS;
import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.DESCRIBE_CONFIGS;
import static io.sluice.security.acl.Operation.DESCRIBE_TOKENS;
import static io.sluice.security.acl.Operation.IDEMPOTENT_WRITE;
import static io.sluice.security.acl.Operation.READ;
import static io.sluice.security.acl.Operation.TWO_PHASE_COMMIT;
import static io.sluice.security.acl.Operation.WRITE;

import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of things that ACLs protect. ACLs for tokens and users are stored, so that those of a Kafka cluster can be copied, but no API uses them. */
public enum ResourceType implements Coded {
    TOPIC(2, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
    GROUP(3, READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
    CLUSTER(4, CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE),
    TRANSACTIONAL_ID(5, WRITE, DESCRIBE, TWO_PHASE_COMMIT),
    DELEGATION_TOKEN(6, DESCRIBE),
    USER(7, CREATE_TOKENS, DESCRIBE_TOKENS);

    private final byte code;
    private final int operations;

    ResourceType(int code, Operation... operations) {
        this.code = (byte) code;
        this.operations = Stream.of(operations).mapToInt(Operation::bit).sum();
    }

    @Override
    public byte code() {
        return code;
    }

    /** The set of operations that are reported for this type. */
    public int operations() {
        return operations;
    }

    /** The name of this type in a sentence. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
