/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.tls;

import io.sluice.settings.InvalidConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import javax.security.auth.x500.X500Principal;

/**
 * Maps the subject of a client certificate to a user name ({@code ssl.principal.mapping.rules}). The first rule that matches the whole subject wins.
 *
 * <pre>
 *  rules = rule { "," rule }
 *  rule  = "DEFAULT" | "RULE:" pattern "/" replacement "/" [ "L" | "U" ]
 * </pre>
 */
final class PrincipalRules {
    private static final String PART = "((?:\\\\.|[^\\\\/])*+)";
    private static final Pattern RULE =
            Pattern.compile("\\s*(?:DEFAULT|RULE:" + PART + "/" + PART + "/([LU]?))\\s*(?:,\\s*|$)");
    private static final Rule DEFAULT = new Rule(Pattern.compile(".*", Pattern.DOTALL), "$0", "");

    private final List<Rule> rules = new ArrayList<>();

    private record Rule(Pattern pattern, String replacement, String letterCase) {
        Optional<String> apply(String subject) {
            Matcher match = pattern.matcher(subject);
            if (!match.matches()) {
                return Optional.empty();
            }
            StringBuilder name = new StringBuilder();
            match.appendReplacement(name, replacement);
            return Optional.of(
                    switch (letterCase) {
                        case "L" -> name.toString().toLowerCase(Locale.ROOT);
                        case "U" -> name.toString().toUpperCase(Locale.ROOT);
                        default -> name.toString();
                    });
        }
    }

    /** @param key the name of the setting, for error messages */
    PrincipalRules(String key, String text) {
        Matcher next = RULE.matcher(text);
        int at = 0;
        do {
            if (!next.region(at, text.length()).lookingAt()) {
                throw new InvalidConfigException(
                        key + ": expected DEFAULT or RULE:pattern/replacement/ at \"" + text.substring(at) + "\"");
            }
            rules.add(next.group(1) == null ? DEFAULT : rule(key, next.group(1), next.group(2), next.group(3)));
            at = next.end();
        } while (at < text.length());
    }

    private static Rule rule(String key, String pattern, String replacement, String letterCase) {
        try {
            Rule rule = new Rule(Pattern.compile(pattern), replacement, letterCase);
            // With an empty alternative the pattern always matches, so a bad replacement fails now and not at a login.
            Optional<String> unused = new Rule(Pattern.compile("|" + pattern), replacement, letterCase).apply("");
            return rule;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            String problem = e instanceof PatternSyntaxException syntax ? syntax.getDescription() : e.getMessage();
            throw new InvalidConfigException(
                    key + ": RULE:" + pattern + "/" + replacement + "/ is invalid: " + problem);
        }
    }

    /** Empty if no rule matches, or if the first matching rule produces no name. */
    Optional<String> userOf(X500Principal subject) {
        String text = subject.getName(X500Principal.RFC2253);
        return rules.stream()
                .flatMap(rule -> rule.apply(text).stream())
                .findFirst()
                .filter(name -> !name.isEmpty());
    }
}
