/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.security.identity.Identity;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.Users;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Checks the plain passwords of one listener: first against its JAAS text, then against the SCRAM credentials. Every
 * refusal costs one key derivation, whether the user exists or not. Thread-safe.
 */
public final class Passwords {
    static final Login.Refused REFUSED = new Login.Refused("Invalid username or password");

    private final Map<String, Secret> configured;
    private final Supplier<Users> users;
    private final Supplier<ClusterSecret> secret;
    private final LoginQueue queue;
    private final int cacheSize;

    /** Successful checks by a keyed hash of user and password. HTTP clients send their password with every request. */
    private final Map<String, Identity> cache = new ConcurrentHashMap<>();

    private final Secret cacheKey = Secret.random();

    Passwords(
            Map<String, Secret> configured,
            Supplier<Users> users,
            Supplier<ClusterSecret> secret,
            LoginQueue queue,
            int cacheSize) {
        this.configured = configured;
        this.users = users;
        this.secret = secret;
        this.queue = queue;
        this.cacheSize = cacheSize;
    }

    public CompletionStage<Login> check(String user, Secret password, InetAddress address, LoginAudit audit) {
        if (configured.containsKey(user) && configured.get(user).matches(password)) {
            return CompletableFuture.completedFuture(new Login.Accepted(configuredIdentity(user)));
        }
        String hash = HexFormat.of().formatHex(cacheKey.mac(user.getBytes(UTF_8), password.bytes()));
        Identity cached = cache.get(hash);
        if (cached != null && isCurrent(cached)) {
            return CompletableFuture.completedFuture(new Login.Accepted(cached));
        }
        return queue.submit(address, () -> derive(user, password, hash, audit));
    }

    /** Whether the user still has the password with which it logged in. */
    public boolean isCurrent(Identity identity) {
        String user = identity.principal().name();
        return identity.stored()
                ? users.get().identity(user, secret.get()).credentialId() == identity.credentialId()
                : configured.containsKey(user) && configuredIdentity(user).credentialId() == identity.credentialId();
    }

    private Login derive(String user, Secret password, String hash, LoginAudit audit) {
        Users current = users.get();
        if (password.isEmpty() || !current.forPassword(user, secret.get()).accepts(password)) {
            audit.failed(
                    user,
                    current.names().contains(user) || configured.containsKey(user) ? "wrong password" : "unknown user");
            return REFUSED;
        }
        Identity identity = current.identity(user, secret.get());
        if (cache.size() >= cacheSize) {
            // The keys are random, so this forgets any one, and the others need no new derivation.
            cache.keySet().stream().findAny().ifPresent(cache::remove);
        }
        cache.put(hash, identity);
        return new Login.Accepted(identity);
    }

    private Identity configuredIdentity(String user) {
        byte[] hash =
                secret.get().derive("configured", user, configured.get(user).bytes());
        return new Identity(
                Principal.user(user),
                Identity.NEVER,
                false,
                ByteBuffer.wrap(hash).getLong(),
                Identity.NO_SESSION);
    }
}
