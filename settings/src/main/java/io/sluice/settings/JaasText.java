/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import io.sluice.settings.value.Secret;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Parses {@code sasl.jaas.config}. The text is never passed to the JVM, so it can't load a class. Error messages never
 * quote it, because any part may be a password.
 *
 * <pre>
 *   MODULE FLAG name=value name="value" ... ;
 * </pre>
 */
public final class JaasText {
    private static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";
    static final Set<String> MODULES = Set.of(
            PLAIN_MODULE,
            "org.apache.kafka.common.security.scram.ScramLoginModule",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule",
            "com.sun.security.auth.module.Krb5LoginModule");
    private static final Set<String> FLAGS = Set.of("required", "requisite", "sufficient", "optional");
    private static final String USER_PREFIX = "user_";

    private final String key;
    private final StreamTokenizer tokens;

    private JaasText(String key, Secret text) {
        this.key = key;
        tokens = new StreamTokenizer(new StringReader(text.text()));
        tokens.resetSyntax();
        tokens.whitespaceChars(0, ' ');
        tokens.wordChars('!', 0xFF);
        "=;/\"'".chars().forEach(tokens::ordinaryChar);
        "\"'".chars().forEach(tokens::quoteChar);
        tokens.slashSlashComments(true);
        tokens.slashStarComments(true);
    }

    /**
     * The passwords in the options {@code user_NAME} of a PlainLoginModule.
     *
     * @param key the setting, for error messages
     * @throws InvalidConfigException if the text is not one entry of a supported module
     */
    static Map<String, Secret> passwords(String key, Secret text) {
        return new JaasText(key, text).parse();
    }

    /** Adds an option of a login module if it defines a user. As in Kafka, nobody can log in with an empty password. */
    static void addUser(Map<String, Secret> passwords, String module, String name, String value) {
        if (module.equals(PLAIN_MODULE) && name.startsWith(USER_PREFIX) && !value.isEmpty()) {
            passwords.put(name.substring(USER_PREFIX.length()), Secret.of(value));
        }
    }

    /** Escapes a value for use between quotes. */
    public static String escape(String value) {
        return value.replaceAll("[\\\\\"']", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r");
    }

    private Map<String, Secret> parse() {
        String module = word();
        expect(
                module != null && MODULES.contains(module),
                "must begin with the full class name of Kafka's PlainLoginModule, ScramLoginModule or OAuthBearerLoginModule");
        String flag = word();
        expect(
                flag != null && FLAGS.contains(flag.toLowerCase(Locale.ROOT)),
                "the login module must be followed by 'required'");
        Map<String, Secret> passwords = new HashMap<>();
        int number = 1;
        for (String name = word(); name != null; name = word(), number++) {
            String value = next() == '=' ? word() : null;
            expect(value != null, "option " + number + " must be like name=\"value\"");
            addUser(passwords, module, name, value);
        }
        expect(
                tokens.ttype == ';' && next() == StreamTokenizer.TT_EOF,
                "must be exactly one entry that ends with a semicolon");
        return Map.copyOf(passwords);
    }

    /** The next token if it is a word or a quoted string, otherwise null. */
    private String word() {
        next();
        return tokens.sval;
    }

    private int next() {
        try {
            return tokens.nextToken();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void expect(boolean condition, String problem) {
        if (!condition) {
            throw new InvalidConfigException(key + ": " + problem);
        }
    }
}
