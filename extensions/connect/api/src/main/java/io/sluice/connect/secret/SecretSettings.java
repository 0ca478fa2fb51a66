/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.secret;

import io.sluice.engine.secret.SecretCipher;
import io.sluice.engine.secret.SecretSyntax;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Decides which values of a connector are secret, and replaces them. Doing it twice changes nothing more. */
public final class SecretSettings {
    /** The end of a name in lower case. A key alone is not enough: records have keys too. */
    private static final Pattern SECRET_NAME = Pattern.compile("(password|passwd|pwd|passphrase|secret|token"
            + "|credentials?([._-]json)?|authorization|jaas\\.config|user\\.info|connection[._-]?string"
            + "|(secret|access|api|private|account|auth|client|license|keystore|encryption)[._-]?key)$");

    /** What a switch such as {@code use.token} has. */
    private static final Set<String> NO_SECRETS = Set.of("", "true", "false");

    /** What stands between masked references, without the separator before it. */
    private static final Pattern TEXT = Pattern.compile("[^\0:\\s][^\0]*+");

    private SecretSettings() {}

    /**
     * @param settings null values stay, because they remove a setting
     * @param passwords the settings that the plugins declare as passwords
     */
    public static Map<String, String> encrypt(
            SecretCipher cipher, String connector, Map<String, String> settings, Set<String> passwords) {
        Map<String, String> encrypted = new LinkedHashMap<>();
        settings.forEach((name, value) -> {
            UnaryOperator<String> encryption =
                    secret -> SecretSyntax.reference(SecretSyntax.ENCRYPTED, cipher.encrypt(connector, name, secret));
            boolean byName = passwords.contains(name)
                    || SECRET_NAME.matcher(name.toLowerCase(Locale.ROOT)).find();
            if (value == null || NO_SECRETS.contains(value)) {
                encrypted.put(name, value);
            } else if (hasReference(value)) {
                encrypted.put(name, besideReferences(value, byName, encryption));
            } else {
                encrypted.put(name, byName || isUrlWithPassword(value) ? encryption.apply(value) : value);
            }
        });
        return encrypted;
    }

    /** Whether a secret is put into the value when the connector runs. */
    public static boolean hasReference(String value) {
        return SecretSyntax.REFERENCE.matcher(value).find();
    }

    /** A URL is encrypted as a whole, so a password with unusual characters leaves no rest. */
    private static boolean isUrlWithPassword(String value) {
        return (value.contains("://") || value.contains("jdbc:"))
                && !SecretSyntax.passwords(value).isEmpty();
    }

    /** References must stay readable, but a password may be written next to one. */
    private static String besideReferences(String value, boolean isSecret, UnaryOperator<String> encryption) {
        String masked = SecretSyntax.REFERENCE
                .matcher(value)
                .replaceAll(reference -> "\0".repeat(reference.group().length()));
        BitSet hidden = new BitSet();
        SecretSyntax.passwords(masked).forEach(password -> hidden.set(password.start(), password.end()));
        if (isSecret && hidden.isEmpty()) {
            TEXT.matcher(masked).results().forEach(text -> hidden.set(text.start(), text.end()));
        }
        SecretSyntax.REFERENCE
                .matcher(value)
                .results()
                .forEach(reference -> hidden.clear(reference.start(), reference.end()));
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(copied)) {
            result.append(value, copied, start);
            copied = hidden.nextClearBit(start);
            result.append(encryption.apply(value.substring(start, copied)));
        }
        return result.append(value, copied, value.length()).toString();
    }
}
