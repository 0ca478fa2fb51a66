/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.LinkKey;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.cluster.membership.RouterMessage.Introduction;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The link keys and security profiles of the other members. The {@link ReplicaRouter} changes them; any thread reads. */
public final class PeerTrust implements LinkKeys {

    private static final Logger LOG = LoggerFactory.getLogger(PeerTrust.class);

    private final int self;
    private final SecurityProfile own;
    private final Map<Integer, LinkKey> given = new ConcurrentHashMap<>();
    private final Map<Integer, Introduction> received = new ConcurrentHashMap<>();

    PeerTrust(int self, SecurityProfile own) {
        this.self = self;
        this.own = own;
    }

    @Override
    public Optional<LinkKey> toward(int broker) {
        return Optional.ofNullable(received.get(broker)).map(Introduction::key);
    }

    @Override
    public Optional<LinkKey> from(int broker) {
        return Optional.ofNullable(given.get(broker));
    }

    /** The profile of this or another broker; {@link SecurityProfile#NONE} if it has sent none. */
    public SecurityProfile profile(int broker) {
        if (broker == self) {
            return own;
        }
        Introduction theirs = received.get(broker);
        return theirs == null ? SecurityProfile.NONE : theirs.profile();
    }

    /** Each process gets a new key, so a node that has left the cluster keeps nothing of value. */
    void joined(int broker) {
        byte[] key = new byte[LinkKey.BYTES];
        new SecureRandom().nextBytes(key);
        given.put(broker, new LinkKey(key));
    }

    void gone(int broker) {
        given.remove(broker);
        received.remove(broker);
    }

    /** What this node sends to a broker; empty unless the broker is a member. */
    Optional<Introduction> introductionTo(int broker) {
        return from(broker).map(key -> new Introduction(self, key, own));
    }

    void introduced(Introduction theirs) {
        if (received.put(theirs.from(), theirs) == null && theirs.profile().authorizer() != own.authorizer()) {
            LOG.warn(
                    "node {} enforces ACLs, but node {} does not: set the same authorizer.class.name on all nodes",
                    own.authorizer() ? self : theirs.from(),
                    own.authorizer() ? theirs.from() : self);
        }
    }
}
