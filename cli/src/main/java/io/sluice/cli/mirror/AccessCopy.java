/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.command.AclCommand;
import io.sluice.cli.command.Confirmation;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** The ACLs and quotas that {@code create} copies. They are shown first, because they decide who may use this cluster. */
record AccessCopy(Acls acls, List<ClientQuotaAlteration> quotas) {
    static AccessCopy plan(Mirror mirror, Cluster source, Cluster here) {
        return new AccessCopy(
                Survey.acls(mirror, source, here),
                mirror.copiesAcls() ? changes(source.quotas(), here.quotas()) : List.of());
    }

    static List<ClientQuotaAlteration> changes(
            Map<ClientQuotaEntity, Map<String, Double>> source, Map<ClientQuotaEntity, Map<String, Double>> present) {
        List<ClientQuotaAlteration> changes = new ArrayList<>();
        source.forEach((entity, values) -> {
            List<ClientQuotaAlteration.Op> different = values.entrySet().stream()
                    .filter(quota -> !quota.getValue()
                            .equals(present.getOrDefault(entity, Map.of()).get(quota.getKey())))
                    .map(quota -> new ClientQuotaAlteration.Op(quota.getKey(), quota.getValue()))
                    .toList();
            if (!different.isEmpty()) {
                changes.add(new ClientQuotaAlteration(entity, different));
            }
        });
        return changes;
    }

    void confirm(Confirmation confirmation, Output output) throws IOException {
        List<AclBinding> now = acls.whileCopying();
        if (!acls.leftOut().isEmpty()) {
            show(acls.leftOut(), output);
            output.say("the ACLs above can match nothing here, and are not copied");
        }
        if (now.isEmpty() && quotas.isEmpty()) {
            return;
        }
        show(acls.missing(), output);
        Table table = new Table("CLIENTS", "QUOTA", "VALUE");
        quotas.forEach(quota ->
                quota.ops().forEach(op -> table.row(clients(quota.entity()), op.key(), number(op.value()))));
        if (!table.isEmpty()) {
            table.lines().forEach(output::say);
        }
        confirmation.ask("copy " + plural(acls.missing().size(), "ACL") + " and "
                + plural(quotas.stream().mapToInt(quota -> quota.ops().size()).sum(), "quota"));
    }

    static void show(List<AclBinding> acls, Output output) {
        if (!acls.isEmpty()) {
            AclCommand.table(acls).lines().forEach(output::say);
        }
    }

    /** Tells what is left to do. */
    List<String> apply(Cluster here) {
        here.add(acls.whileCopying());
        here.set(quotas);
        List<String> notes = new ArrayList<>();
        int waiting = acls.missing().size() - acls.whileCopying().size();
        if (waiting > 0) {
            notes.add("finish will add the right to write to topics (" + plural(waiting, "ACL") + ")");
        }
        Set<String> users = acls.source().isEmpty() ? Set.of() : acls.missingUsers(here.users());
        if (!users.isEmpty()) {
            notes.add("passwords cannot be copied; add these users with sluice security user set: "
                    + String.join(", ", users));
        }
        return notes;
    }

    private static String clients(ClientQuotaEntity entity) {
        return new TreeMap<>(entity.entries())
                .entrySet().stream()
                        .map(part -> part.getValue() == null
                                ? "default " + part.getKey()
                                : part.getKey() + " " + part.getValue())
                        .collect(Collectors.joining(", "));
    }

    private static Object number(double value) {
        return value == Math.rint(value) ? (Object) (long) value : Double.toString(value);
    }
}
