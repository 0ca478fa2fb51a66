/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Optional;

/**
 * A login that is stored nowhere: its name says who it is, and its password is a signature of that name. Names are in
 * the stored settings of connectors, so their format must not change.
 *
 * <pre>
 *   of an engine     engine
 *   of a connector   engine "." ("stored" | "external") "." base64url(user) "." base64url(connector)
 * </pre>
 *
 * @param principal the engine, or the user for whom a connector acts
 * @param connector empty for the engine itself
 * @param stored whether the login is valid only while the metadata has the user
 */
public record DerivedLogin(EngineResources engine, Principal principal, Optional<String> connector, boolean stored) {
    private static final String STORED = "stored";
    private static final String EXTERNAL = "external";

    /** Contains only letters, digits and {@code . _ -}, so neither JAAS, SCRAM nor HTTP has to escape it. */
    String name() {
        return connector
                .map(name -> String.join(
                        ".", engine.engine(), stored ? STORED : EXTERNAL, encode(principal.name()), encode(name)))
                .orElse(engine.engine());
    }

    /** @param name one whose signature is valid, so it comes from {@link #name} */
    static DerivedLogin named(String name) {
        String[] parts = name.split("\\.", -1);
        EngineResources engine = EngineResources.ALL.stream()
                .filter(one -> one.engine().equals(parts[0]))
                .findFirst()
                .orElseThrow();
        return parts.length == 1
                ? new DerivedLogin(engine, engine.principal(), Optional.empty(), false)
                : new DerivedLogin(
                        engine,
                        Principal.user(decode(parts[2])),
                        Optional.of(decode(parts[3])),
                        parts[1].equals(STORED));
    }

    Identity identity() {
        return new Identity(principal, Identity.NEVER, stored, 0, Identity.NO_SESSION, connector);
    }

    private static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }

    private static String decode(String text) {
        return new String(Base64.getUrlDecoder().decode(text), UTF_8);
    }
}
