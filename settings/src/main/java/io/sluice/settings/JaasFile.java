/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import io.sluice.settings.value.Secret;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.URIParameter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** The users in a JAAS file. The JDK parses it, and loads no login module for that. */
final class JaasFile {
    static final String KEY = "sluice.security.jaas.file";

    private static final String SECTION = "KafkaServer";

    private JaasFile() {}

    /** The options {@code user_NAME} in the section of the listener, or else in the general one. */
    static Map<String, Secret> passwords(String file, String listener, Findings findings) {
        String setting = KEY + "=" + file + ": ";
        AppConfigurationEntry[] entries;
        try {
            Configuration sections = Configuration.getInstance(
                    "JavaLoginConfig",
                    new URIParameter(
                            Path.of(file.replaceFirst("^=?(file:)?", "")).toUri()));
            entries = sections.getAppConfigurationEntry(listener.toLowerCase(Locale.ROOT) + "." + SECTION);
            entries = entries != null ? entries : sections.getAppConfigurationEntry(SECTION);
        } catch (GeneralSecurityException | RuntimeException unreadable) {
            // The parser's message may quote a password.
            findings.warn(setting + "can't be read or is no valid JAAS file, so its users can't log in");
            return Map.of();
        }
        if (entries == null) {
            findings.warn(setting + "has no section " + SECTION + ", so it defines no users");
            return Map.of();
        }
        Map<String, Secret> passwords = new HashMap<>();
        for (AppConfigurationEntry entry : entries) {
            if (!JaasText.MODULES.contains(entry.getLoginModuleName())) {
                findings.warn(setting + "a login module that is not Kafka's is ignored; Sluice loads no classes");
            }
            entry.getOptions()
                    .forEach((name, value) ->
                            JaasText.addUser(passwords, entry.getLoginModuleName(), name, value.toString()));
        }
        return Map.copyOf(passwords);
    }
}
