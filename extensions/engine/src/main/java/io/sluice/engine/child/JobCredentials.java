/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.engine.login.DerivedLoginModule;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Derives the credentials of queries and connectors in the child. The node's {@code DerivedLogins} checks them. */
public final class JobCredentials {
    private static final String HMAC = "HmacSHA256";
    private static final String TOKEN = "derived token";
    private static final Pattern JAAS = Pattern.compile("username=\"([\\w.-]+)\" password=\"(\\w+)\"");

    private JobCredentials() {}

    public static String queryJaas(byte[] key, String name) {
        return "%s required username=\"%s\" password=\"%s\";"
                .formatted(DerivedLoginModule.class.getName(), name, sign(key, "derived password", name));
    }

    public static String queryAuthorization(byte[] key, String name) {
        return bearer(sign(key, TOKEN, name), name);
    }

    /** A worker has no key, so it hashes the connector's Kafka password. */
    public static String connectorAuthorization(String jaas) throws GeneralSecurityException {
        Matcher login = JAAS.matcher(jaas);
        if (!login.find()) {
            throw new GeneralSecurityException("the connector has no derived login");
        }
        byte[] hash = MessageDigest.getInstance("SHA-256").digest((TOKEN + login.group(2)).getBytes(UTF_8));
        return bearer(HexFormat.of().formatHex(hash), login.group(1));
    }

    private static String bearer(String signature, String name) {
        return "Bearer sluice." + signature + "." + name;
    }

    private static String sign(byte[] key, String purpose, String name) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return HexFormat.of().formatHex(mac.doFinal((purpose + "\n" + name).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + HMAC, e);
        }
    }
}
