/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sluice quotas ...}. */
@Command(name = "quotas", description = "List, set and remove the quotas of users, clients and addresses.")
public final class QuotasCommand {
    private static final Comparator<Quota> ORDER = Comparator.<Quota, String>comparing(
                    quota -> quota.name(ClientQuotaEntity.IP))
            .thenComparing(quota -> quota.name(ClientQuotaEntity.USER))
            .thenComparing(quota -> quota.name(ClientQuotaEntity.CLIENT_ID))
            .thenComparing(Quota::key);

    private record Quota(ClientQuotaEntity entity, String key, double value) {
        String name(String type) {
            String name = entity.entries().getOrDefault(type, "-");
            return name == null ? "(default)" : name;
        }

        /** Without a fraction if it has none. */
        Number number() {
            if (value == Math.rint(value) && value < Long.MAX_VALUE) {
                return (long) value;
            }
            return value;
        }
    }

    @Command(description = "List the quotas, or those that are set for a user, a client id or an address.")
    void list(@Mixin Connection connection, @Mixin Output output, @Mixin QuotaOptions whose) throws Exception {
        ClientQuotaFilter filter = ClientQuotaFilter.contains(whose.filter());
        try (Admin admin = connection.admin()) {
            print(output, describe(connection, admin, filter));
        }
    }

    @Command(description = "Set quotas, and show them.")
    void set(
            @Mixin Connection connection,
            @Mixin Output output,
            @Mixin QuotaOptions whose,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "KEY=VALUE",
                            description = "producer_byte_rate, consumer_byte_rate, request_percentage or"
                                    + " controller_mutation_rate; for an address, connection_creation_rate.")
                    Map<String, String> values)
            throws Exception {
        ClientQuotaEntity entity = whose.entity();
        List<Quota> quotas = new ArrayList<>();
        values.forEach((key, value) -> quotas.add(new Quota(entity, key, number(key, value))));
        List<ClientQuotaAlteration.Op> changes = quotas.stream()
                .map(quota -> new ClientQuotaAlteration.Op(quota.key(), quota.value()))
                .toList();
        try (Admin admin = connection.admin()) {
            alter(connection, admin, new ClientQuotaAlteration(entity, changes));
        }
        print(output, quotas);
    }

    @Command(description = "Remove quotas, and show them. Exit code 1 if there are none.")
    void remove(
            @Mixin Connection connection,
            @Mixin Output output,
            @Mixin QuotaOptions whose,
            @Parameters(arity = "0..*", paramLabel = "KEY", description = "Default: all that are set.")
                    List<String> keys)
            throws Exception {
        ClientQuotaEntity entity = whose.entity();
        try (Admin admin = connection.admin()) {
            List<Quota> quotas = describe(connection, admin, ClientQuotaFilter.containsOnly(whose.filter())).stream()
                    .filter(quota -> keys == null || keys.contains(quota.key()))
                    .toList();
            if (quotas.isEmpty()) {
                throw CommandFailure.failed("no quota matches, so nothing was removed; sluice quotas list shows all");
            }
            List<ClientQuotaAlteration.Op> changes = quotas.stream()
                    .map(quota -> new ClientQuotaAlteration.Op(quota.key(), null))
                    .toList();
            alter(connection, admin, new ClientQuotaAlteration(entity, changes));
            print(output, quotas);
        }
    }

    private static double number(String key, String value) {
        try {
            return new BigDecimal(value).doubleValue();
        } catch (NumberFormatException notANumber) {
            throw CommandFailure.usage(key + "=" + value + ": must be a number without a unit, such as 1000000");
        }
    }

    private static void alter(Connection connection, Admin admin, ClientQuotaAlteration change) throws Exception {
        connection.await(admin.alterClientQuotas(List.of(change)).all());
    }

    private static List<Quota> describe(Connection connection, Admin admin, ClientQuotaFilter filter) throws Exception {
        List<Quota> quotas = new ArrayList<>();
        connection
                .await(admin.describeClientQuotas(filter).entities())
                .forEach((entity, values) -> values.forEach((key, value) -> quotas.add(new Quota(entity, key, value))));
        return quotas;
    }

    private static void print(Output output, List<Quota> quotas) {
        List<Map<String, Object>> json = new ArrayList<>();
        Table table = new Table("USER", "CLIENT ID", "IP", "QUOTA", "VALUE");
        for (Quota quota : quotas.stream().sorted(ORDER).toList()) {
            table.row(
                    quota.name(ClientQuotaEntity.USER),
                    quota.name(ClientQuotaEntity.CLIENT_ID),
                    quota.name(ClientQuotaEntity.IP),
                    quota.key(),
                    quota.number());
            Map<String, String> entity = new TreeMap<>(quota.entity().entries());
            json.add(ordered("entity", entity, "quota", quota.key(), "value", quota.number()));
        }
        output.print(json, table, "no quotas");
    }
}
