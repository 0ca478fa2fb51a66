/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.testing;

import io.sluice.http.route.Caller;
import io.sluice.security.access.Access;
import io.sluice.security.identity.Session;
import io.sluice.security.quota.QuotaType;
import java.net.InetAddress;

/** A client without limits, for tests without a node. */
public record OpenCaller(Access access, String action, int pauseMs, boolean isProxied) implements Caller {
    public OpenCaller(Access access, String action, int pauseMs) {
        this(access, action, pauseMs, false);
    }

    public OpenCaller() {
        this(Access.unrestricted(Session.anonymous(InetAddress.getLoopbackAddress(), "http")), "test", 0);
    }

    /** The same client, always over its quotas. */
    public OpenCaller withPause(int ms) {
        return new OpenCaller(access, action, ms);
    }

    public OpenCaller behindProxy() {
        return new OpenCaller(access, action, pauseMs, true);
    }

    @Override
    public boolean isExpired() {
        return false;
    }

    @Override
    public boolean isRevoked() {
        return false;
    }

    @Override
    public Caller renew(String ticket) {
        return this;
    }

    @Override
    public int charge(QuotaType type, long amount) {
        return pauseMs;
    }
}
