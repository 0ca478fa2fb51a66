/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.sluice.actors.replication.LinkKey;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.kafka.link.Hello;
import java.util.Optional;

/** Link keys for tests. */
final class FakeKeys {
    static final LinkKey KEY = new LinkKey(new byte[LinkKey.BYTES]);

    /** All nodes have {@link #KEY}. */
    static final LinkKeys SHARED = new LinkKeys() {
        @Override
        public Optional<LinkKey> toward(int broker) {
            return Optional.of(KEY);
        }

        @Override
        public Optional<LinkKey> from(int broker) {
            return Optional.of(KEY);
        }
    };

    /** All other nodes run an older release, so links start without a {@link Hello}. */
    static final LinkKeys OLDER = new LinkKeys() {
        @Override
        public boolean predatesKeys(int broker) {
            return true;
        }
    };

    private FakeKeys() {}
}
