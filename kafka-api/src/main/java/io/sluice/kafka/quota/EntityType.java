/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.quota;

import io.sluice.log.ErrorCode;
import io.sluice.security.quota.QuotaEntity;
import java.util.Set;

/** The parts of a quota's entity, as the protocol names them. */
enum EntityType {
    USER("user"),
    CLIENT_ID("client-id"),
    IP("ip");

    final String wireName;

    EntityType(String wireName) {
        this.wireName = wireName;
    }

    static EntityType named(String wireName, ErrorCode ifUnknown) throws InvalidQuotaException {
        for (EntityType type : values()) {
            if (type.wireName.equals(wireName)) {
                return type;
            }
        }
        throw new InvalidQuotaException(ifUnknown, "Unknown entity type: use user, client-id or ip.");
    }

    /** Refuses types that no entity has together; {@code given} counts repeated types too. */
    static void checkCombination(Set<EntityType> types, int given) throws InvalidQuotaException {
        if (types.size() != given) {
            throw new InvalidQuotaException("An entity type is given twice.");
        }
        if (types.contains(IP) && given > 1) {
            throw new InvalidQuotaException("The entity type ip cannot be combined with user or client-id.");
        }
    }

    String nameIn(QuotaEntity entity) {
        return switch (this) {
            case USER -> entity.user();
            case CLIENT_ID -> entity.clientId();
            case IP -> entity.ip();
        };
    }

    /** A name from a request, as it is stored. */
    String stored(String name) throws InvalidQuotaException {
        if (name == null) {
            return QuotaEntity.DEFAULT;
        }
        try {
            return this == IP ? QuotaEntity.checkedIp(name) : QuotaEntity.checkedName(name);
        } catch (IllegalArgumentException e) {
            throw new InvalidQuotaException(e.getMessage());
        }
    }
}
