/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.security.Security;
import io.sluice.security.engine.DerivedLogin;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.security.engine.EngineResources;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Job;
import io.sluice.security.identity.Session;
import io.sluice.security.user.ClusterSecret;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A child can't load the node's classes, so each formula exists on both sides. */
class JobCredentialsTest {
    private static final Session CLIENT = Session.anonymous(InetAddress.getLoopbackAddress(), "HTTP");

    private final ClusterImage image = ClusterImage.EMPTY.with(
            List.of(new MetadataRecord.ClusterSecretSet(ClusterSecret.create(Secret::random))), 1);
    private final Security node = new Security(
            BrokerSettings.defaults(),
            () -> image,
            listener -> null,
            new SimpleMeterRegistry(),
            InstantSource.system());
    private final DerivedLogins logins = node.derivedLogins();
    private final byte[] key = logins.queryKey().bytes();
    private final String query = logins.queryStem(CLIENT) + ".totals";

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void theNodeAcceptsAQuerysTokenOnlyWithItsOwnKey() {
        assertThat(user(JobCredentials.queryAuthorization(key, query))).contains(CLIENT.principal());
        assertThat(user(JobCredentials.queryAuthorization(new byte[32], query))).isEmpty();
    }

    @Test
    void aQueryHasTheKafkaLoginThatTheNodeDerives() {
        Job job = new Job.Query("totals", CLIENT.address());
        DerivedLogin login = new DerivedLogin(EngineResources.SQL, CLIENT.principal(), Optional.of(job), false);

        assertThat(JobCredentials.queryJaas(key, query)).isEqualTo(jaas(login));
    }

    @Test
    void theNodeAcceptsAConnectorsTokenOnlyWithItsPassword() throws Exception {
        String jaas = jaas(logins.ofConnector(CLIENT.principal(), "shop"));
        String wrong = jaas.replace("password=\"", "password=\"0");

        assertThat(user(JobCredentials.connectorAuthorization(jaas))).contains(CLIENT.principal());
        assertThat(user(JobCredentials.connectorAuthorization(wrong))).isEmpty();
    }

    @Test
    void aConnectorWithoutADerivedLoginGetsNoToken() {
        assertThatThrownBy(() -> JobCredentials.connectorAuthorization("Module required;"))
                .hasMessage("the connector has no derived login");
    }

    private String jaas(DerivedLogin login) {
        return logins.credentials(login).get("sasl.jaas.config");
    }

    private Optional<Principal> user(String authorization) {
        assertThat(authorization).startsWith("Bearer ");
        Secret token = Secret.of(authorization.substring("Bearer ".length()));
        assertThat(logins.isToken(token)).isTrue();
        return node.checkDerivedToken(token, CLIENT).map(Identity::principal);
    }
}
