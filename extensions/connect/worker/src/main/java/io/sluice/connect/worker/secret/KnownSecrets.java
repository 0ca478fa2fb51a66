/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.engine.secret.SecretSyntax;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The secrets that this worker has given to plugins, so that it can remove them from what plugins say. Thread-safe. */
final class KnownSecrets {
    static final String HIDDEN = "[hidden]";

    /** A shorter text occurs everywhere, and the gaps would reveal it. */
    private static final int LENGTH_MIN = 4;

    /** A shorter secret may be a common word, so it counts only where it stands alone. */
    private static final int UNMISTAKABLE_LENGTH = 12;

    /** A mistyped password should not stay a forbidden word. */
    private static final Duration VALIDATION = Duration.ofMinutes(10);

    private final Map<String, Instant> expiries = new ConcurrentHashMap<>();
    private final InstantSource clock;

    KnownSecrets(InstantSource clock) {
        this.clock = clock;
    }

    void add(String secret) {
        add(secret, Instant.MAX);
    }

    void addForValidation(String secret) {
        add(secret, clock.instant().plus(VALIDATION));
    }

    private void add(String secret, Instant expiry) {
        Instant now = clock.instant();
        expiries.values().removeIf(now::isAfter);
        for (String form : forms(secret)) {
            expiries.merge(form, expiry, (one, other) -> one.isAfter(other) ? one : other);
        }
    }

    /** A driver may print only the password of a URL, and the log is filtered line by line. */
    private static Set<String> forms(String secret) {
        Set<String> forms = new HashSet<>(List.of(secret.strip()));
        secret.lines().map(String::strip).filter(KnownSecrets::isUnmistakable).forEach(forms::add);
        for (SecretSyntax.Span span : SecretSyntax.passwords(secret)) {
            forms.add(span.of(secret));
            forms.add(decoded(span.of(secret)));
        }
        forms.removeIf(form -> form.length() < LENGTH_MIN);
        return forms;
    }

    private static String decoded(String password) {
        try {
            return URLDecoder.decode(password.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return password;
        }
    }

    static boolean isUnmistakable(String secret) {
        return secret.length() >= UNMISTAKABLE_LENGTH;
    }

    boolean occurIn(String text) {
        return !hide(text).equals(text);
    }

    String hide(String text) {
        return hide(text, secret -> true);
    }

    /** Marks all places first, so that secrets which overlap leave no rest. */
    String hide(String text, Predicate<String> which) {
        BitSet places = new BitSet();
        Instant now = clock.instant();
        expiries.forEach((secret, expiry) -> {
            if (!now.isAfter(expiry) && text.contains(secret) && which.test(secret)) {
                mark(text, secret, places);
            }
        });
        StringBuilder shown = new StringBuilder();
        int copied = 0;
        for (int place = places.nextSetBit(0); place >= 0; place = places.nextSetBit(copied)) {
            shown.append(text, copied, place).append(HIDDEN);
            copied = places.nextClearBit(place);
        }
        return copied == 0 ? text : shown.append(text, copied, text.length()).toString();
    }

    private static void mark(String text, String secret, BitSet places) {
        for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
            int end = at + secret.length();
            if (isUnmistakable(secret) || !(isInWord(text, at - 1) || isInWord(text, end))) {
                places.set(at, end);
            }
        }
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetterOrDigit(text.charAt(index));
    }
}
