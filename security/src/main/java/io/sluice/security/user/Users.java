/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import io.sluice.log.format.ByteWriter;
import io.sluice.security.identity.Identity;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The users in the metadata and their SCRAM credentials. Immutable. */
public final class Users {
    public static final Users EMPTY = new Users(Map.of());

    /** What determines the time that a password check takes. */
    private record Cost(ScramMechanism mechanism, int iterations) {}

    private record Derived(ClusterSecret secret, Identity identity) {}

    private final Map<String, List<ScramCredential>> byName;
    private final Cost usualPasswordCost;
    private final Map<ScramMechanism, Cost> usualCosts = new EnumMap<>(ScramMechanism.class);

    /** A socket checks its user before each frame, and an identity costs an HMAC. */
    private final Map<String, Derived> identities = new ConcurrentHashMap<>();

    private Users(Map<String, List<ScramCredential>> byName) {
        this.byName = Collections.unmodifiableMap(byName);
        this.usualPasswordCost = mostCommon(byName.values().stream().map(list -> list.get(0)), ScramMechanism.SHA_256);
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            usualCosts.put(
                    mechanism,
                    mostCommon(
                            byName.values().stream().flatMap(List::stream).filter(one -> one.mechanism() == mechanism),
                            mechanism));
        }
    }

    /** Replaces all credentials of some users. A user without credentials is removed. */
    public Users with(Map<String, List<ScramCredential>> changes) {
        Map<String, List<ScramCredential>> changed = new HashMap<>(byName);
        changes.forEach((user, credentials) -> changed.put(
                user,
                credentials.stream()
                        .sorted(Comparator.comparing(ScramCredential::mechanism))
                        .toList()));
        changed.values().removeIf(List::isEmpty);
        return new Users(changed);
    }

    /** False if there are users, and also if all of them were deleted. */
    public boolean isUnused() {
        return this == EMPTY;
    }

    public Set<String> names() {
        return byName.keySet();
    }

    /** At most one for each mechanism; none if the user does not exist. */
    public List<ScramCredential> credentials(String user) {
        return byName.getOrDefault(user, List.of());
    }

    public Optional<ScramCredential> credential(String user, ScramMechanism mechanism) {
        return credentials(user).stream()
                .filter(one -> one.mechanism() == mechanism)
                .findFirst();
    }

    /** The account for a SCRAM login, or a mock. The mock is always computed, so that both cases take the same time. */
    public ScramAccount forScram(String user, ScramMechanism mechanism, ClusterSecret secret) {
        Optional<ScramCredential> stored = credential(user, mechanism);
        return new ScramAccount(
                stored.orElse(mock(user, usualCosts.get(mechanism), secret)),
                stored.isPresent(),
                () -> Optional.of(identity(user, secret)));
    }

    /** The credential against which a plain password is checked, or a mock. */
    public ScramCredential forPassword(String user, ClusterSecret secret) {
        return credentials(user).stream().findFirst().orElse(mock(user, usualPasswordCost, secret));
    }

    /** The identity of a user who has logged in. */
    public Identity identity(String user, ClusterSecret secret) {
        Derived known = identities.get(user);
        if (known == null || !known.secret().equals(secret)) {
            known = new Derived(secret, derive(user, secret));
            if (byName.containsKey(user)) {
                identities.put(user, known);
            }
        }
        return known.identity();
    }

    private Identity derive(String user, ClusterSecret secret) {
        byte[] credentials = new ByteWriter()
                .list(credentials(user), (out, one) -> one.write(out))
                .toBytes();
        return new Identity(
                Principal.user(user),
                Identity.NEVER,
                true,
                ByteBuffer.wrap(secret.derive("stored", user, credentials)).getLong(),
                Identity.NO_SESSION);
    }

    /** Looks like the credential of a typical user and is the same on every node, but no password matches it. */
    private static ScramCredential mock(String user, Cost cost, ClusterSecret secret) {
        Secret salt = ScramCredential.saltOf(
                secret.derive("salt", user, new byte[] {cost.mechanism().code()}));
        Secret zeros = Secret.of(new byte[cost.mechanism().keyBytes()]);
        return new ScramCredential(cost.mechanism(), cost.iterations(), salt, zeros, zeros);
    }

    private static Cost mostCommon(Stream<ScramCredential> credentials, ScramMechanism fallback) {
        Map<Cost, Integer> counts = new HashMap<>();
        credentials.forEach(one -> counts.merge(new Cost(one.mechanism(), one.iterations()), 1, Integer::sum));
        return counts.keySet().stream()
                .max(Comparator.<Cost>comparingInt(counts::get)
                        .thenComparing(Cost::mechanism)
                        .thenComparingInt(Cost::iterations))
                .orElse(new Cost(fallback, ScramCredential.ITERATIONS_MIN));
    }
}
