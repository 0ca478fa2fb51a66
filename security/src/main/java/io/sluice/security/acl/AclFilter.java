/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;

/**
 * Selects the ACLs to list or delete. The numbers are those of Kafka's protocol. {@link Coded#ANY} and null match every value.
 *
 * <pre>
 *  int8 resource type | nullable string name | int8 pattern type | nullable string principal | nullable string host | int8 operation | int8 permission
 * </pre>
 */
public record AclFilter(
        byte resourceType,
        String name,
        byte patternType,
        String principal,
        String host,
        byte operation,
        byte permission) {
    /** The pattern type that selects all ACLs that apply to the name: by the name itself, by a prefix, or by {@code *}. */
    public static final byte MATCH = 2;

    public static final AclFilter ALL = new AclFilter(Coded.ANY, null, Coded.ANY, null, null, Coded.ANY, Coded.ANY);

    /** Selects only this ACL. */
    public static AclFilter of(Acl acl) {
        ResourcePattern pattern = acl.pattern();
        return new AclFilter(
                pattern.type().code(),
                pattern.name(),
                pattern.patternType().code(),
                acl.principal().toString(),
                acl.host(),
                acl.operation().code(),
                acl.permission().code());
    }

    /** Whether all numbers are known. An invalid filter matches nothing. */
    public boolean isValid() {
        return isKnown(ResourceType.class, resourceType)
                && (patternType == MATCH || isKnown(PatternType.class, patternType))
                && isKnown(Operation.class, operation)
                && isKnown(Permission.class, permission);
    }

    private static <E extends Enum<E> & Coded> boolean isKnown(Class<E> type, byte code) {
        return code == Coded.ANY || Coded.find(type, code).isPresent();
    }

    public boolean matches(Acl acl) {
        return selects(resourceType, acl.pattern().type())
                && selects(operation, acl.operation())
                && selects(permission, acl.permission())
                && selectsName(acl.pattern())
                && (host == null || host.equals(acl.host()))
                && (principal == null || principal.equals(acl.principal().toString()));
    }

    private boolean selectsName(ResourcePattern pattern) {
        if (patternType == MATCH) {
            return name == null || pattern.matches(name);
        }
        return selects(patternType, pattern.patternType()) && (name == null || name.equals(pattern.name()));
    }

    private static boolean selects(byte code, Coded value) {
        return code == Coded.ANY || code == value.code();
    }

    public void write(ByteWriter out) {
        out.i8(resourceType)
                .string(name)
                .i8(patternType)
                .string(principal)
                .string(host)
                .i8(operation)
                .i8(permission);
    }

    public static AclFilter read(ByteReader in) {
        return new AclFilter(in.i8(), in.string(), in.i8(), in.string(), in.string(), in.i8(), in.i8());
    }
}
