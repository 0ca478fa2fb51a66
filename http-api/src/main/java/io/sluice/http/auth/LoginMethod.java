/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import io.sluice.http.route.Words;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClientAuth;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.ListenerSettings;
import io.sluice.settings.SecuritySettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The values of {@code sluice.http.authentication}. Cookies and tickets are obtained with one of these. */
public enum LoginMethod {
    BASIC,
    BEARER,
    CERTIFICATE;

    static final String SETTING = "sluice.http.authentication";

    /** The enabled methods; empty if HTTP asks for no login. */
    public static Set<LoginMethod> enabled(BrokerSettings settings) {
        List<String> words = ConfigKey.elements(settings.string(SETTING));
        ListenerSettings http = settings.security().listener(SecuritySettings.HTTP);
        boolean auto = words.contains("auto") && (settings.security().kafkaAuthenticates() || http.authenticates());
        Set<LoginMethod> enabled = EnumSet.noneOf(LoginMethod.class);
        for (LoginMethod method : values()) {
            if (words.contains(Words.of(method)) || (auto && method.isConfigured(http, settings.security()))) {
                enabled.add(method);
            }
        }
        return enabled;
    }

    private boolean isConfigured(ListenerSettings http, SecuritySettings security) {
        return switch (this) {
            case BASIC -> true;
            case BEARER -> security.tokens(SecuritySettings.HTTP).isPresent();
            case CERTIFICATE -> http.clientAuth() != ClientAuth.NONE;
        };
    }
}
