/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Judges each setting by itself, and removes those that the broker can't act on. */
final class KeyChecks {
    /** Without these, access is open, data is lost or a cluster is split. The keys of one list stand for each other. */
    private static final List<List<String>> PROTECTING = List.of(
            List.of("authorizer.class.name"),
            List.of("ssl.client.auth"),
            List.of("listeners"),
            List.of("log.dirs", "log.dir"),
            List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours"),
            List.of("log.retention.bytes"),
            List.of("log.cleanup.policy"),
            List.of("log.flush"),
            List.of("default.replication.factor"),
            List.of("min.insync.replicas"),
            List.of("controller.quorum.voters"),
            List.of("sluice.cluster.tls"));

    /** Anything else may be the rest of a password or a private key whose line was broken. */
    private static final Pattern KEY = Pattern.compile("[\\w-]+(\\.[\\w-]+)+");

    /** A line without a value is more likely a password or a token, which may contain dots too. */
    private static final Pattern KEY_WITHOUT_VALUE = Pattern.compile("[a-z]+(\\.[a-z]+)+");

    private static final Pattern WORD = Pattern.compile("[a-z_]{1,20}");
    private static final Pattern COMMENT = Pattern.compile("\\s#");

    private final WrittenSettings written;
    private final Findings findings;

    KeyChecks(WrittenSettings written) {
        this.written = written;
        this.findings = written.findings();
    }

    void checkKnown() {
        written.values()
                .forEach((name, value) -> ConfigCatalog.BROKER.find(name).ifPresent(key -> checkKnown(key, value)));
    }

    private void checkKnown(ConfigKey key, String value) {
        Optional<String> problem = key.problem(value);
        if (key.effect() == Effect.NONE) {
            findings.warn(key + ": without effect in Sluice. " + key.meaning());

        } else if (problem.isPresent()) {
            findings.refuse(problem.get());
        } else if (key.ignores(value)) {
            findings.warn(key + "=" + value + ": without effect in Sluice; the default applies");
        } else {
            warnOfLiteralText(key, value);
        }
        if (problem.isPresent() || key.ignores(value)) {
            written.take(key.name());
        }
    }

    private void warnOfLiteralText(ConfigKey key, String value) {
        if (COMMENT.matcher(value).find()) {
            findings.warn(key + ": the # and what follows are part of the value; put a comment on a line of its own");
        }
        if (value.startsWith("~") && !key.sensitive()) {
            findings.warn(key + ": ~ is not replaced by the home folder, so this path is below "
                    + Path.of("").toAbsolutePath() + "; write the full path");
        }
    }

    /** Comes last, because other steps obey some keys of older Kafka versions. */
    void checkUnknown() {
        for (Map.Entry<String, String> entry : written.values().entrySet()) {
            if (ConfigCatalog.BROKER.find(entry.getKey()).isEmpty()) {
                checkUnknown(entry.getKey(), entry.getValue());
                written.take(entry.getKey());
            }
        }
    }

    private void checkUnknown(String name, String value) {
        Optional<String> line = written.doubtfulLine(name);
        if (FormerKeys.contains(name)) {
            findings.warn(name + ": without effect in Sluice, as in Kafka 4");
        } else if (name.toLowerCase(Locale.ROOT).startsWith("sluice.") || isProtectionOfListener(name, value)) {
            findings.refuse(line.map(place -> place + ": unknown key; correct or remove it")
                    .orElseGet(() -> ConfigCatalog.BROKER.unknown(name)));
        } else if (unsetProtection(name).isPresent()) {
            findings.refuse(name + ": unknown key; did you mean "
                    + unsetProtection(name).orElseThrow() + "? Correct or remove it");
        } else if (line.isEmpty() && looksLikeKey(name, value)) {
            findings.warn(ConfigCatalog.BROKER.unknown(name) + " (ignored)");
        } else {
            String place = line.orElse(findings.placeOf(name));
            findings.warn((place.isEmpty() ? "" : place + ": ")
                    + "a line that is no known setting is ignored;"
                    + " to continue a value, end the line before it with \\");
        }
    }

    private static boolean looksLikeKey(String name, String value) {
        return value.isEmpty()
                ? KEY_WITHOUT_VALUE.matcher(name).matches()
                : KEY.matcher(name).matches() || WORD.matcher(name).matches();
    }

    private Optional<String> unsetProtection(String name) {
        return NearestName.misspelledAs(
                name,
                PROTECTING.stream()
                        .filter(keys -> keys.stream().noneMatch(written::isSet))
                        .flatMap(List::stream)
                        .toList());
    }

    private static boolean isProtectionOfListener(String name, String value) {
        String key = name.replaceFirst("^listener\\.name\\.[^.]+\\.", "");
        return !key.equals(name)
                && !value.equalsIgnoreCase("none")
                && NearestName.misspelledAs(key, List.of("ssl.client.auth")).isPresent();
    }
}
