/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/** The login and the certificates of a Kafka client, in the form that HTTP needs. Kafka's own classes read them, so one file means the same to both. */
final class HttpLogin {
    private final AdminClientConfig config;

    HttpLogin(Map<String, String> clientSettings) {
        Map<String, String> settings = new HashMap<>(clientSettings);
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, "unused:9092");
        config = new AdminClientConfig(settings);
    }

    /** What to trust, and the client's certificate if it has one. */
    SSLContext tls() {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(config.values());
            return factory.sslContext();
        }
    }

    /** The value of the header {@code Authorization}; empty without SASL. */
    Optional<String> authorization() {
        if (!config.getString(AdminClientConfig.SECURITY_PROTOCOL_CONFIG).regionMatches(true, 0, "SASL_", 0, 5)) {
            return Optional.empty();
        }
        String mechanism = config.getString(SaslConfigs.SASL_MECHANISM);
        List<AppConfigurationEntry> jaas =
                JaasContext.loadClientContext(config.values()).configurationEntries();
        if (mechanism.equals("OAUTHBEARER")) {
            return Optional.of("Bearer " + token(mechanism, jaas));
        }
        String user = JaasContext.configEntryOption(jaas, "username", null);
        String password = JaasContext.configEntryOption(jaas, "password", null);
        if (user == null || password == null) {
            throw CommandFailure.usage("--client-config: sasl.jaas.config needs a username and a password");
        }
        return Optional.of("Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    private String token(String mechanism, List<AppConfigurationEntry> jaas) {
        Class<?> type = config.getClass(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS);
        if (type == null) {
            throw CommandFailure.usage("--client-config: OAUTHBEARER needs sasl.login.callback.handler.class");
        }
        AuthenticateCallbackHandler handler = Utils.newInstance(type.asSubclass(AuthenticateCallbackHandler.class));
        OAuthBearerTokenCallback callback = new OAuthBearerTokenCallback();
        try {
            handler.configure(config.values(), mechanism, jaas);
            handler.handle(new Callback[] {callback});
        } catch (IOException | UnsupportedCallbackException e) {
            throw CommandFailure.failed("cannot get a token: " + Failures.line(e), e);
        } finally {
            handler.close();
        }
        if (callback.token() == null) {
            throw CommandFailure.failed("cannot get a token: " + callback.errorDescription());
        }
        return callback.token().value();
    }
}
