/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One quota that is set or removed.
 *
 * @param key see {@link QuotaType#key()}
 * @param value above 0, or {@link #REMOVED}
 */
public record QuotaChange(QuotaEntity entity, String key, double value) {
    public static final double REMOVED = 0;

    /**
     * A change from a request. Throws {@link IllegalArgumentException} with a message for the client.
     *
     * @param value null removes the quota
     */
    public static QuotaChange checked(QuotaEntity entity, String key, Double value) {
        List<QuotaType> allowed = Stream.of(QuotaType.values())
                .filter(type -> (type == QuotaType.CONNECTION) == (entity.ip() != null))
                .toList();
        QuotaType type = QuotaType.of(key)
                .filter(allowed::contains)
                .orElseThrow(() -> new IllegalArgumentException("Unknown quota: this entity can have "
                        + allowed.stream().map(QuotaType::key).collect(Collectors.joining(", ")) + "."));
        boolean whole = type != QuotaType.REQUEST && type != QuotaType.MUTATION;
        if (value != null && (!Double.isFinite(value) || value <= 0 || (whole && value != Math.rint(value)))) {
            throw new IllegalArgumentException(
                    key + " must be a " + (whole ? "whole " : "") + "number above 0, not " + value + ".");
        }
        return new QuotaChange(entity, key, value == null ? REMOVED : value);
    }

    /** For the audit log. */
    @Override
    public String toString() {
        return (value == REMOVED ? "remove " + key : "set " + key + "=" + value) + " for" + part("user", entity.user())
                + part("client-id", entity.clientId()) + part("ip", entity.ip());
    }

    private static String part(String type, String name) {
        if (name == null) {
            return "";
        }
        return name.equals(QuotaEntity.DEFAULT) ? " default " + type : " " + type + " " + name;
    }
}
