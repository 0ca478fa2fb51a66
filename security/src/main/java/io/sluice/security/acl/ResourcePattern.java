/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

/** The resources to which an ACL applies. */
public record ResourcePattern(ResourceType type, String name, PatternType patternType) {
    /** Throws {@link IllegalArgumentException}, with a message for the client, if the name is invalid. */
    public ResourcePattern {
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException("The resource name must not be empty.");
        }
        if (type == ResourceType.CLUSTER && !name.equals(Resource.CLUSTER.name())) {
            throw new IllegalArgumentException(
                    "The only valid name for the CLUSTER resource is " + Resource.CLUSTER.name());
        }
    }

    public static ResourcePattern literal(Resource resource) {
        return new ResourcePattern(resource.type(), resource.name(), PatternType.LITERAL);
    }

    public static ResourcePattern prefixed(Resource prefix) {
        return new ResourcePattern(prefix.type(), prefix.name(), PatternType.PREFIXED);
    }

    boolean isWildcard() {
        return patternType == PatternType.LITERAL && name.equals(Acl.WILDCARD);
    }

    boolean matches(String resourceName) {
        return patternType == PatternType.PREFIXED
                ? resourceName.startsWith(name)
                : isWildcard() || name.equals(resourceName);
    }

    @Override
    public String toString() {
        return type.label() + (patternType == PatternType.PREFIXED ? " prefix " : " ") + name;
    }
}
