/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import java.util.Optional;

/** The connection that a request came over. */
public interface Peer {
    /**
     * Has something done when the connection is gone; at once if it is. For what is held on its behalf: the response may never be asked for.
     *
     * @return forgets it; for whoever is done before
     */
    Runnable onClose(Runnable action);

    /** The whole request has arrived. Until it is answered the connection is not idle, because it waits for the node. */
    default void awaitsAnswer() {}

    /** Resets the connection, so that what waits for it is freed. */
    default void cut() {}

    /** Whose limit applies to the memory that is held for this peer. */
    default Optional<Subject> subject() {
        return Optional.empty();
    }

    /** The same connection, while it serves a subject. */
    default Peer serving(Subject subject) {
        return new Peer() {
            @Override
            public Runnable onClose(Runnable action) {
                return Peer.this.onClose(action);
            }

            @Override
            public void awaitsAnswer() {
                Peer.this.awaitsAnswer();
            }

            @Override
            public void cut() {
                Peer.this.cut();
            }

            @Override
            public Optional<Subject> subject() {
                return Optional.of(subject);
            }
        };
    }
}
