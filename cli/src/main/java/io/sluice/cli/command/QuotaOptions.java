/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import picocli.CommandLine.Option;

/** The options that say to whom a quota applies. */
final class QuotaOptions {
    @Option(names = "--user", paramLabel = "NAME", description = "This user.")
    private String user;

    @Option(names = "--default-user", description = "Each user without a quota of its own.")
    private boolean defaultUser;

    @Option(names = "--client-id", paramLabel = "ID", description = "This client id. Can be combined with a user.")
    private String clientId;

    @Option(names = "--default-client-id", description = "Each client id without a quota of its own.")
    private boolean defaultClientId;

    @Option(names = "--ip", paramLabel = "ADDRESS", description = "This IP address.")
    private String ip;

    @Option(names = "--default-ip", description = "Each IP address without a quota of its own.")
    private boolean defaultIp;

    /** Fails if no option was given. */
    ClientQuotaEntity entity() {
        Map<String, String> names = names();
        if (names.isEmpty()) {
            throw CommandFailure.usage("say whose quota it is: --user, --client-id, --ip, or one of --default-user,"
                    + " --default-client-id and --default-ip");
        }
        return new ClientQuotaEntity(names);
    }

    List<ClientQuotaFilterComponent> filter() {
        return names().entrySet().stream()
                .map(part -> part.getValue() == null
                        ? ClientQuotaFilterComponent.ofDefaultEntity(part.getKey())
                        : ClientQuotaFilterComponent.ofEntity(part.getKey(), part.getValue()))
                .toList();
    }

    /** By type. Null stands for the default, as in Kafka's protocol. */
    private Map<String, String> names() {
        Map<String, String> names = new HashMap<>();
        add(names, ClientQuotaEntity.USER, user, defaultUser);
        add(names, ClientQuotaEntity.CLIENT_ID, clientId, defaultClientId);
        add(names, ClientQuotaEntity.IP, ip, defaultIp);
        return names;
    }

    private static void add(Map<String, String> names, String type, String name, boolean isDefault) {
        if (name != null && isDefault) {
            throw CommandFailure.usage("--" + type + " and --default-" + type + " can't be combined");
        }
        if (name != null || isDefault) {
            names.put(type, name);
        }
    }
}
