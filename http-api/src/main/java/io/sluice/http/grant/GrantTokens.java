/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import io.sluice.http.route.Grant;
import io.sluice.http.route.SignedText;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.node.Node;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.settings.SecuritySettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * Grants as signed text, which every node can check without storing anything. Thread-safe.
 *
 * <pre>
 *   "sluice-grant." {@link SignedText} of:
 *       bytes JSON of the request | i64 stamp | bytes address of the issuer | {@link Identity} | i64 session id
 * </pre>
 */
public final class GrantTokens {
    private static final String PREFIX = "sluice-grant.";

    /**
     * What a token says. It may have expired or been revoked.
     *
     * @param stamp orders the grant among revocations
     * @param issuer its identity expires with the grant
     */
    public record Claims(Grant grant, long stamp, Session issuer) {}

    private final Node node;

    public GrantTokens(Node node) {
        this.node = node;
    }

    /** Whether a token or a ticket is meant to be a grant. */
    public static boolean isGrant(String text) {
        return text.startsWith(PREFIX);
    }

    String write(byte[] json, long stamp, Identity issuer, InetAddress address) {
        ByteWriter out = new ByteWriter().bytes(json).i64(stamp).bytes(address.getAddress());
        issuer.write(out);
        out.i64(issuer.sessionId());
        return PREFIX + SignedText.write(out.toBytes(), data -> node.security().sign(purpose(), data));
    }

    /** Empty unless this cluster has signed the text. */
    public Optional<Claims> read(String text) {
        if (!isGrant(text)) {
            return Optional.empty();
        }
        return SignedText.read(
                        text.substring(PREFIX.length()),
                        (data, signature) -> node.security().verify(purpose(), data, signature))
                .map(ByteReader::new)
                .map(in -> new Claims(GrantJson.grant(GrantJson.parse(in.bytes())), in.i64(), issuer(in)));
    }

    private static Session issuer(ByteReader in) {
        try {
            InetAddress address = InetAddress.getByAddress(in.bytes());
            return new Session(Identity.read(in).withSession(in.i64()), address, SecuritySettings.HTTP);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("a signed grant has an address of the wrong length", e);
        }
    }

    /** A cluster that was restored from a backup may have the secret of the original, and lacks its later revocations. */
    private String purpose() {
        int restores = node.restores();
        return "http grant of " + node.metadata().clusterId() + (restores == 0 ? "" : " after restore " + restores);
    }
}
