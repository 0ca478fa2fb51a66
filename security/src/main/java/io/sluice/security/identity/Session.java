/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.identity;

import io.sluice.settings.value.Principal;
import java.net.InetAddress;

/** The client behind a request: its identity, its address and the name of the listener that it came through. */
public record Session(Identity identity, InetAddress address, String listener) {
    public Session(Principal principal, InetAddress address, String listener) {
        this(Identity.of(principal), address, listener);
    }

    /** A client that has not authenticated, or not yet. */
    public static Session anonymous(InetAddress address, String listener) {
        return new Session(Identity.ANONYMOUS, address, listener);
    }

    public Principal principal() {
        return identity.principal();
    }
}
