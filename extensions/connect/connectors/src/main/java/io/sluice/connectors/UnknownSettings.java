/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Under Confluent's class names, a setting that the sink has not read may be one of theirs that changes data. */
final class UnknownSettings {
    /** Connect and the node read these. JSON has no comments, so files have members such as {@code _comment}. */
    private static final Pattern OF_OTHERS = Pattern.compile("name|topics(\\.regex)?|config\\.action\\.reload"
            + "|(connector|tasks|errors|sluice|(producer|consumer|admin)\\.override)\\..*"
            + "|(transforms|predicates|(key|value|header)\\.converter)(\\..*)?|[_#/].*");

    /** These concern only speed, logs, licences or other servers. */
    private static final Pattern WITHOUT_EFFECT = Pattern.compile(
            "(connection\\.pool|mssql)\\..*|confluent\\.(license|topic).*|trim\\.sensitive\\.log|log\\.sensitive\\.data"
                    + "|type\\.name|linger\\.ms|flush\\.(timeout\\.ms|synchronously)"
                    + "|max\\.(in\\.flight\\.requests|buffered\\.records|connection\\.idle\\.time\\.ms)"
                    + "|max\\.external\\.resource\\.mappings|auto\\.create\\.indices\\.at\\.start");

    private UnknownSettings() {}

    /** The sink must have read its settings before. Only validation calls this, so a stored connector keeps running. */
    static void refuse(Settings settings, Set<String> defined) {
        List<String> unknown = settings.unused().stream()
                .filter(name -> !defined.contains(name))
                .filter(OF_OTHERS.asMatchPredicate().negate())
                .filter(WITHOUT_EFFECT.asMatchPredicate().negate())
                .sorted()
                .toList();
        if (!unknown.isEmpty() && new ForeignSettings(settings).isConfluent()) {
            throw new WrongSetting(
                    unknown.get(0),
                    "Remove " + String.join(", ", unknown)
                            + ", which Sluice's sink does not read, or install Confluent's sink as a plugin");
        }
    }
}
