/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.quota;

import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData.EntryData;

/** Sets and removes quotas. The changes of one entity are made together or not at all. */
record AlterClientQuotasHandler(Node node)
        implements ApiHandler<AlterClientQuotasRequestData, AlterClientQuotasResponseData> {
    private static final int TIMEOUT_MS = 30_000;

    @Override
    public short apiKey() {
        return 49;
    }

    @Override
    public CompletionStage<AlterClientQuotasResponseData> handle(
            RequestContext context, AlterClientQuotasRequestData request) {
        var response = new AlterClientQuotasResponseData();
        Map<QuotaEntity, EntryData> results = new HashMap<>();
        List<QuotaChange> changes = new ArrayList<>();
        for (var entry : request.entries()) {
            var result = new EntryData().setErrorMessage(null);
            entry.entity()
                    .forEach(part -> result.entity()
                            .add(new EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName())));
            try {
                QuotaEntity entity = entity(result.entity());
                EntryData earlier = results.putIfAbsent(entity, result);
                if (earlier != null) {
                    var twice = new InvalidQuotaException("The entity is given twice.");
                    refuse(earlier, twice);
                    throw twice;
                }
                changes.addAll(changes(entity, entry.ops()));
            } catch (InvalidQuotaException e) {
                refuse(result, e);
            }
            response.entries().add(result);
        }
        results.values().removeIf(result -> result.errorCode() != 0);
        changes.removeIf(change -> !results.containsKey(change.entity()));
        if (request.validateOnly() || changes.isEmpty()) {
            return CompletableFuture.completedFuture(response);
        }
        return node.controller().alterQuotas(changes, TIMEOUT_MS).thenApply(outcome -> {
            results.values()
                    .forEach(result ->
                            result.setErrorCode(outcome.error().code()).setErrorMessage(outcome.message()));
            if (outcome.error() == ErrorCode.NONE) {
                changes.forEach(change -> context.access().changed("AlterClientQuotas", change.toString()));
            }
            return response;
        });
    }

    private static void refuse(EntryData result, InvalidQuotaException reason) {
        result.setErrorCode(reason.error.code()).setErrorMessage(reason.getMessage());
    }

    private static QuotaEntity entity(List<EntityData> parts) throws InvalidQuotaException {
        Map<EntityType, String> names = new EnumMap<>(EntityType.class);
        for (EntityData part : parts) {
            EntityType type = EntityType.named(part.entityType(), ErrorCode.INVALID_REQUEST);
            names.put(type, type.stored(part.entityName()));
        }
        if (names.isEmpty()) {
            throw new InvalidQuotaException("The entity is empty: name a user, a client-id or an ip.");
        }
        EntityType.checkCombination(names.keySet(), parts.size());
        return new QuotaEntity(names.get(EntityType.USER), names.get(EntityType.CLIENT_ID), names.get(EntityType.IP));
    }

    private static List<QuotaChange> changes(QuotaEntity entity, List<OpData> ops) throws InvalidQuotaException {
        Map<String, QuotaChange> changes = new LinkedHashMap<>();
        try {
            for (OpData op : ops) {
                if (changes.put(op.key(), QuotaChange.checked(entity, op.key(), op.remove() ? null : op.value()))
                        != null) {
                    throw new InvalidQuotaException(op.key() + " is given twice.");
                }
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidQuotaException(e.getMessage());
        }
        return List.copyOf(changes.values());
    }
}
