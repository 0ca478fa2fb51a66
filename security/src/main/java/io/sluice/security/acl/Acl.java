/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.settings.value.AddressBlock;
import io.sluice.settings.value.Principal;

/**
 * Allows or denies one operation on some resources to a principal. An ACL has no identity other than its value.
 *
 * <pre>
 *  int8 resource type | string name | int8 pattern type | string principal type | string principal name | string host | int8 operation | int8 permission
 * </pre>
 *
 * <p>Below metadata level 15, an ACL with a host name was stored with the host {@code *} and the principal type
 * {@code type:host}. No real type contains a colon.
 *
 * @param host {@code *}, an address or a CIDR block, as the administrator wrote it; in an ALLOW of an earlier release also a host name
 */
public record Acl(
        ResourcePattern pattern, Principal principal, String host, Operation operation, Permission permission) {
    public static final String WILDCARD = "*";
    public static final Principal EVERYONE = Principal.user(WILDCARD);

    private static final String INVALID_HOST =
            "The host must be *, an IP address or a CIDR block. Host names are not resolved.";

    /** Throws {@link IllegalArgumentException}, with a message for the client, if the host is invalid. */
    public Acl {
        if (isName(host) && (permission == Permission.DENY || host.isEmpty() || host.contains("/"))) {
            throw new IllegalArgumentException(INVALID_HOST);
        }
    }

    private static boolean isName(String host) {
        return !host.equals(WILDCARD) && AddressBlock.parse(host).isEmpty();
    }

    /** For a new ACL. It throws {@link IllegalArgumentException} if the ACL can match nothing. */
    public Acl checked() {
        if (isName(host)) {
            throw new IllegalArgumentException(INVALID_HOST);
        } else if (principal.name().isEmpty() || !principal.equals(Principal.user(principal.name()))) {
            throw new IllegalArgumentException(
                    "The principal must be User:NAME or User:*, with a capital U. There are no groups of users.");
        } else if (Resource.isMqttTopic(pattern.type(), pattern.name())) {
            MqttPattern.check(pattern);
        } else if (pattern.type() == ResourceType.TOPIC
                && !pattern.isWildcard()
                && pattern.name().contains(WILDCARD)) {
            throw new IllegalArgumentException(
                    "No topic has a * in its name. Use a prefixed pattern without the *, or the literal name * for all topics.");
        }
        return this;
    }

    /** A new ACL from the codes of Kafka's protocol. It throws as {@link #checked()} does, and for an invalid part. */
    public static Acl checked(
            byte type, String name, byte patternType, String principal, String host, byte operation, byte permission) {
        return new Acl(
                        new ResourcePattern(
                                Coded.of(ResourceType.class, type), name, Coded.of(PatternType.class, patternType)),
                        Principal.parse(principal)
                                .orElseThrow(() ->
                                        new IllegalArgumentException("The principal needs a type, as in User:alice.")),
                        host,
                        Coded.of(Operation.class, operation),
                        Coded.of(Permission.class, permission))
                .checked();
    }

    /** For one resource, from every host. */
    public static Acl allow(Principal principal, Operation operation, Resource resource) {
        return new Acl(ResourcePattern.literal(resource), principal, WILDCARD, operation, Permission.ALLOW);
    }

    /** For one resource, from every host. */
    public static Acl deny(Principal principal, Operation operation, Resource resource) {
        return new Acl(ResourcePattern.literal(resource), principal, WILDCARD, operation, Permission.DENY);
    }

    public void write(ByteWriter out) {
        out.i8(pattern.type().code())
                .string(pattern.name())
                .i8(pattern.patternType().code());
        out.string(principal.type()).string(principal.name()).string(host);
        out.i8(operation.code()).i8(permission.code());
    }

    public static Acl read(ByteReader in) {
        var pattern = new ResourcePattern(
                Coded.of(ResourceType.class, in.i8()), in.string(), Coded.of(PatternType.class, in.i8()));
        String[] typeAndHostName = in.string().split(":", 2);
        var principal = new Principal(typeAndHostName[0], in.string());
        String host = in.string();
        return new Acl(
                pattern,
                principal,
                typeAndHostName.length == 2 ? typeAndHostName[1] : host,
                Coded.of(Operation.class, in.i8()),
                Coded.of(Permission.class, in.i8()));
    }

    @Override
    public String toString() {
        return permission + " " + principal + " " + operation + " on " + pattern + " from " + host;
    }
}
