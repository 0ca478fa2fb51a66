/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Job;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A login that is stored nowhere: its name says who it is, and its password is a signature of that name. Names are in
 * the stored settings of connectors and in the catalog of SQL, so their format must not change.
 *
 * <pre>
 *   of an engine     engine
 *   of a connector   "connect." ("stored" | "external") "." base64url(user) "." base64url(connector)
 *   of a query       "sql." ("stored" | "external") "." base64url(user) "." base64url(address as text) "." id
 * </pre>
 *
 * @param principal the engine, or the user for whom a job acts
 * @param job empty for the engine itself
 * @param stored whether the login is valid only while the metadata has the user
 */
public record DerivedLogin(EngineResources engine, Principal principal, Optional<Job> job, boolean stored) {
    private static final String STORED = "stored";
    private static final String EXTERNAL = "external";
    private static final Pattern QUERY_ID = Pattern.compile("[a-z0-9-]+");

    /** What {@link InetAddress#getByName} reads without asking a name server. */
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|([0-9a-f]{1,4}:){7}[0-9a-f]{1,4}");

    /** Contains only letters, digits and {@code . _ -}, so neither JAAS, SCRAM nor HTTP has to escape it. */
    String name() {
        if (job.isEmpty()) {
            return engine.engine();
        }
        return job.get() instanceof Job.Query query
                ? queryStem(principal, stored, query.address()) + "." + query.id()
                : join(engine, principal, stored, ((Job.Connector) job.get()).name());
    }

    /** The name of a query's login without its id. The scope of an IPv6 address means nothing on another node. */
    static String queryStem(Principal user, boolean stored, InetAddress address) {
        return join(
                EngineResources.SQL,
                user,
                stored,
                address == null ? "" : address.getHostAddress().replaceFirst("%.*", ""));
    }

    private static String join(EngineResources engine, Principal user, boolean stored, String last) {
        return String.join(".", engine.engine(), stored ? STORED : EXTERNAL, encode(user.name()), encode(last));
    }

    /** Empty if the name has none of the forms. Even a signed one may not, because the SQL process signs names too. */
    static Optional<DerivedLogin> named(String name) {
        String[] parts = name.split("\\.", -1);
        try {
            for (EngineResources engine : EngineResources.ALL) {
                if (engine.engine().equals(parts[0])) {
                    return parts.length == 1
                            ? Optional.of(of(engine))
                            : job(engine, parts)
                                    .map(job -> new DerivedLogin(
                                            engine,
                                            Principal.user(decode(parts[2])),
                                            Optional.of(job),
                                            !parts[1].equals(EXTERNAL)));
                }
            }
            return Optional.empty();
        } catch (IllegalArgumentException | UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    static DerivedLogin of(EngineResources engine) {
        return new DerivedLogin(engine, engine.principal(), Optional.empty(), false);
    }

    private static Optional<Job> job(EngineResources engine, String[] parts) throws UnknownHostException {
        if (engine.equals(EngineResources.CONNECT)) {
            return parts.length == 4 ? Optional.of(new Job.Connector(decode(parts[3]))) : Optional.empty();
        } else if (parts.length != 5 || !QUERY_ID.matcher(parts[4]).matches()) {
            return Optional.empty();
        }
        String address = decode(parts[3]);
        return Optional.of(
                new Job.Query(parts[4], ADDRESS.matcher(address).matches() ? InetAddress.getByName(address) : null));
    }

    Identity identity() {
        return new Identity(principal, Identity.NEVER, stored, 0, Identity.NO_SESSION, job);
    }

    private static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }

    private static String decode(String text) {
        return new String(Base64.getUrlDecoder().decode(text), UTF_8);
    }
}
