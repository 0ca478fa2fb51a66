/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/** Makes a Java client send the JAAS option {@code password} as its OAuth token. */
public final class FixedToken implements AuthenticateCallbackHandler {
    private record Token(String value, String principalName, Set<String> scope, Long startTimeMs, long lifetimeMs)
            implements OAuthBearerToken {}

    private Token token;

    @Override
    public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
        Map<String, ?> options = entries.get(0).getOptions();
        long now = InstantSource.system().millis();
        token = new Token(
                (String) options.get("password"), (String) options.get("username"), Set.of(), now, now + 3_600_000);
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof OAuthBearerTokenCallback wanted)) {
                throw new UnsupportedCallbackException(callback);
            }
            wanted.token(token);
        }
    }

    @Override
    public void close() {}
}
