/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.List;
import java.util.function.Predicate;

/** Checks the TLS and SASL settings of listeners. Of a list, a listener uses what Sluice supports. */
final class ListenerChecks {
    private ListenerChecks() {}

    /** @param exists whether a name stands for a listener, even one that is not used */
    static void checkSetting(String key, String value, Predicate<String> exists, Findings findings) {
        ListenerKey.parse(key).filter(own -> !exists.test(own.listener())).ifPresent(own -> {
            // With a misspelled name, the real listener would admit more clients than intended.
            if ((own.key().equals("ssl.client.auth") && !value.equalsIgnoreCase("none"))
                    || own.key().startsWith("ssl.truststore.")) {
                findings.refuse(key + ": there is no listener " + own.listener());
            } else {
                findings.warn(key + ": without effect, because there is no listener " + own.listener());
            }
        });
    }

    /** @param takesTokens whether it accepts tokens without SASL, as HTTP and MQTT do */
    static void check(ListenerSettings listener, boolean takesTokens, Findings findings) {
        if (listener.protocol().isSasl() || takesTokens) {
            findings.check(listener::tokens);
        }
        if (listener.protocol().isSasl()) {
            checkList(
                    listener,
                    ListenerSettings.MECHANISMS,
                    listener.mechanisms(),
                    "needs a list of " + String.join(", ", ListenerSettings.SASL_MECHANISMS) + "; OAUTHBEARER needs "
                            + TokenSettings.URL + ", because unsigned tokens are not supported",
                    findings);
        }
        if (listener.protocol().isTls()) {
            checkList(
                    listener,
                    ListenerSettings.TLS_VERSIONS,
                    listener.tlsVersions(),
                    "needs one of " + String.join(", ", ListenerSettings.SAFE_TLS_VERSIONS),
                    findings);
            if (!listener.list(ListenerSettings.CIPHER_SUITES).isEmpty()) {
                checkList(
                        listener,
                        ListenerSettings.CIPHER_SUITES,
                        listener.cipherSuites(),
                        "needs a cipher suite that Java supports",
                        findings);
            }
        }
    }

    private static void checkList(
            ListenerSettings listener, String key, List<String> usable, String needs, Findings findings) {
        String unusable = String.join(
                ",",
                listener.list(key).stream().filter(one -> !usable.contains(one)).toList());
        String finding = listener.keyOf(key) + ": " + (unusable.isEmpty() ? "is empty" : unusable + " is not supported")
                + "; the listener " + listener.name() + " ";
        if (usable.isEmpty()) {
            findings.refuse(finding + needs);
        } else if (!unusable.isEmpty()) {
            findings.warn(finding + "offers only " + String.join(",", usable));
        }
    }

    /** Kafka keeps its SCRAM users in its metadata, so a configuration does not bring them along. */
    static void warnOfMissingUsers(ListenerSettings listener, boolean hasPasswords, Findings findings) {
        String key = listener.keyOf(ListenerSettings.MECHANISMS);
        if (listener.mechanisms().stream().anyMatch(mechanism -> mechanism.startsWith("SCRAM"))) {
            findings.warn(key + ": the listener " + listener.name() + " offers SCRAM, but a new cluster has no such"
                    + " users; list them in sluice.security.bootstrap.file");
        } else if (listener.mechanisms().contains(ListenerSettings.PLAIN) && !hasPasswords) {
            findings.warn(key + ": the listener " + listener.name() + " has no users; define them in"
                    + " sluice.security.bootstrap.file, sasl.jaas.config or java.security.auth.login.config");
        }
    }
}
