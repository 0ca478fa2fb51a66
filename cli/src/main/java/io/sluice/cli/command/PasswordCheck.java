/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.Connection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Finds out whether a user has a password already. Kafka's protocol shows no salts, so only a login can tell. */
final class PasswordCheck {
    private PasswordCheck() {}

    /** False also if the listener does not offer all of the mechanisms. */
    static boolean isSet(
            Connection connection, Admin admin, String user, String password, List<ScramMechanism> mechanisms)
            throws Exception {
        if (!connection.configured().getOrDefault("security.protocol", "").regionMatches(true, 0, "SASL_", 0, 5)) {
            return false;
        }
        try {
            var stored = connection.await(
                    admin.describeUserScramCredentials(List.of(user)).description(user));
            if (stored.credentialInfos().size() < mechanisms.size()) {
                return false;
            }
            for (ScramMechanism mechanism : mechanisms) {
                logIn(connection, user, password, mechanism);
            }
            return true;
        } catch (ResourceNotFoundException | AuthenticationException | AuthorizationException _) {
            return false;
        }
    }

    private static void logIn(Connection connection, String user, String password, ScramMechanism mechanism)
            throws Exception {
        Map<String, Object> settings = connection.settings();
        settings.keySet().removeIf(key -> key.startsWith("sasl."));
        settings.put("sasl.mechanism", mechanism.mechanismName());
        settings.put(
                "sasl.jaas.config",
                "%s required username=%s password=%s;"
                        .formatted(ScramLoginModule.class.getName(), quoted(user), quoted(password)));
        try (Admin asUser = Admin.create(settings)) {
            connection.await(asUser.describeCluster().clusterId());
        }
    }

    private static String quoted(String text) {
        return '"'
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }
}
