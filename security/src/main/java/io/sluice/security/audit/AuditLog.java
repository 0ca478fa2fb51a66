/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.audit;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records logins, denials and changes in the logger {@code sluice.audit}, one line each. Text from clients is quoted and
 * truncated, and the rate of lines is limited, so a client can neither forge lines nor fill the disk. Thread-safe.
 */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger("sluice.audit");
    private static final int TEXT_LENGTH_MAX = 256;
    private static final int CHANGE_LENGTH_MAX = 4096;

    /** What the JDK and BoringSSL say if a client has no certificate. Neither has an exception for it. */
    private static final Pattern NO_CERTIFICATE =
            Pattern.compile("Empty \\w+ certificate chain|PEER_DID_NOT_RETURN_A_CERTIFICATE");

    private final MeterRegistry meters;
    private final AuditLimit limit;
    private final InstantSource clock;
    private final RecentDenials denials = new RecentDenials();
    private final RefusalLog refusals = new RefusalLog();

    public AuditLog(MeterRegistry meters, InstantSource clock) {
        this.meters = meters;
        this.clock = clock;
        this.limit = new AuditLimit(
                clock, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run), this::suppressed);
    }

    /**
     * A client lacks a right.
     *
     * @param action the API or route
     * @param decidedBy the ACL that denies it; null if none applies
     */
    public void denied(Session session, String action, Object resource, Object operation, Object decidedBy) {
        meters.counter("sluice.authorization.denied", "operation", operation.toString())
                .increment();
        if (limit.admits(session)) {
            write("denied", session, action, decision(resource, operation, decidedBy));
            if (resource instanceof Resource named && operation instanceof Operation right) {
                denials.add(session, action, right, named, clock.millis());
            }
        }
    }

    /** For refusals and losses that are no matter of security. */
    public RefusalLog refusals() {
        return refusals;
    }

    public RecentDenials denials() {
        return denials;
    }

    /** Whether {@link #allowed} writes anything. */
    public boolean logsAllowed() {
        return LOG.isDebugEnabled();
    }

    public void allowed(Session session, String action, Object resource, Object operation, Object decidedBy) {
        if (logsAllowed()) {
            LOG.debug("{}{}", head("allowed", session, action), decision(resource, operation, decidedBy));
        }
    }

    /** A user, ACL, quota, setting or topic was changed. These lines are never suppressed. */
    public void changed(Session session, String action, String what) {
        LOG.info("{} change={}", head("changed", session, action), quoted(what, CHANGE_LENGTH_MAX));
    }

    /**
     * An authentication has failed.
     *
     * @param mechanism the tag of a metric, so never text from the client
     * @param user the name that the client claimed; null if it is not known
     */
    public void loginFailed(Session peer, String mechanism, String user, String reason) {
        meters.counter("sluice.authentication.failed", "mechanism", mechanism).increment();
        if (limit.admits(peer)) {
            write("login-failed", peer, mechanism, field("user", user) + field("reason", reason));
        }
    }

    /**
     * A TLS handshake has failed. That is a failed login only if this node has refused the client's certificate, and
     * not if, for example, the client distrusts the node's.
     */
    public void handshakeFailed(Session peer, String mechanism, String reason, Throwable failure) {
        if (Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(AuditLog::refusesCertificate)) {
            loginFailed(peer, mechanism, null, reason);
        } else {
            refused(peer, mechanism, reason);
        }
    }

    private static boolean refusesCertificate(Throwable failure) {
        return failure instanceof CertificateException
                || NO_CERTIFICATE.matcher(String.valueOf(failure.getMessage())).find();
    }

    /** A request was refused for a reason other than ACLs or credentials. */
    public void refused(Session session, String action, String reason) {
        if (limit.admits(session)) {
            write("refused", session, action, field("reason", reason));
        }
    }

    /** A node without logins has its audit log turned off, and still refuses handshakes and foreign pages. */
    private void write(String result, Session session, String action, String fields) {
        if (LOG.isInfoEnabled()) {
            LOG.info("{}{}", head(result, session, action), fields);
        } else {
            refusals.warn(result + " " + session.listener(), () -> head(result, session, action) + fields);
        }
    }

    private void suppressed(AuditLimit.Client client, long lines) {
        meters.counter("sluice.audit.suppressed").increment((double) lines);
        LOG.info("result=suppressed{} lines={}", client(client.principal(), client.address()), lines);
    }

    private static String head(String result, Session session, String action) {
        return "result=" + result + client(session.principal(), session.address())
                + field("listener", session.listener()) + field("action", action);
    }

    private static String client(Principal principal, InetAddress address) {
        return field("principal", principal) + (address == null ? "" : " address=" + address.getHostAddress());
    }

    private static String decision(Object resource, Object operation, Object decidedBy) {
        return field("resource", resource) + " operation=" + operation + field("acl", decidedBy);
    }

    private static String field(String name, Object value) {
        return value == null ? "" : " " + name + "=" + quoted(value.toString(), TEXT_LENGTH_MAX);
    }

    private static String quoted(String text, int lengthMax) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < Math.min(text.length(), lengthMax); i++) {
            char c = text.charAt(i);
            switch (Character.getType(c)) {
                case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                    out.append("\\u").append(HexFormat.of().toHexDigits(c));
                default -> out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return out.append(text.length() > lengthMax ? "...\"" : "\"").toString();
    }
}
