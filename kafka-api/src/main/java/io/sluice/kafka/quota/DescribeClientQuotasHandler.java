/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.quota;

import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;

/** Lists the quotas of the entities that match a filter. */
record DescribeClientQuotasHandler(Node node)
        implements ApiHandler<DescribeClientQuotasRequestData, DescribeClientQuotasResponseData> {
    private static final byte MATCH_NAME = 0;
    private static final byte MATCH_DEFAULT = 1;
    private static final byte MATCH_ANY = 2;

    @Override
    public short apiKey() {
        return 48;
    }

    @Override
    public CompletionStage<DescribeClientQuotasResponseData> handle(
            RequestContext context, DescribeClientQuotasRequestData request) {
        var response = new DescribeClientQuotasResponseData();
        try {
            response.setEntries(entries(filter(request))).setErrorMessage(null);
        } catch (InvalidQuotaException e) {
            response.setErrorCode(e.error.code())
                    .setErrorMessage(e.getMessage())
                    .setEntries(null);
        }
        return CompletableFuture.completedFuture(response);
    }

    private static Predicate<QuotaEntity> filter(DescribeClientQuotasRequestData request) throws InvalidQuotaException {
        Map<EntityType, Predicate<String>> names = new EnumMap<>(EntityType.class);
        for (ComponentData component : request.components()) {
            EntityType type = EntityType.named(component.entityType(), ErrorCode.UNSUPPORTED_VERSION);
            if ((component.matchType() == MATCH_NAME) == (component.match() == null)) {
                throw new InvalidQuotaException("An exact match needs a name, and other matches must not have one.");
            }
            names.put(
                    type,
                    switch (component.matchType()) {
                        case MATCH_NAME, MATCH_DEFAULT -> type.stored(component.match())::equals;
                        case MATCH_ANY -> Objects::nonNull;
                        default -> throw new InvalidQuotaException("Unknown match type " + component.matchType() + ".");
                    });
        }
        EntityType.checkCombination(names.keySet(), request.components().size());
        Predicate<String> others = name -> name == null || !request.strict();
        return entity -> Stream.of(EntityType.values())
                .allMatch(type -> names.getOrDefault(type, others).test(type.nameIn(entity)));
    }

    private List<EntryData> entries(Predicate<QuotaEntity> filter) {
        Map<QuotaEntity, EntryData> entries = new LinkedHashMap<>();
        for (QuotaChange quota : node.metadata().security().quotas().all()) {
            if (filter.test(quota.entity())) {
                entries.computeIfAbsent(quota.entity(), DescribeClientQuotasHandler::entry)
                        .values()
                        .add(new ValueData().setKey(quota.key()).setValue(quota.value()));
            }
        }
        return List.copyOf(entries.values());
    }

    private static EntryData entry(QuotaEntity entity) {
        var entry = new EntryData();
        for (EntityType type : EntityType.values()) {
            String name = type.nameIn(entity);
            if (name != null) {
                entry.entity()
                        .add(new EntityData()
                                .setEntityType(type.wireName)
                                .setEntityName(name.equals(QuotaEntity.DEFAULT) ? null : name));
            }
        }
        return entry;
    }
}
