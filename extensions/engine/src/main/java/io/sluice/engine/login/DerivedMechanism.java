/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.login;

import java.security.Provider;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;

/** Offers Kafka's client for SCRAM-SHA-256 under the name of the mechanism for derived logins. */
final class DerivedMechanism extends Provider {
    private static final long serialVersionUID = 1;

    private static final String NAME = "SLUICE-DERIVED";

    /** Loading this class registers Kafka's SCRAM client. */
    private static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";

    DerivedMechanism() {
        super("Sluice", "1", "SASL client for the derived logins of Sluice");
        putService(new Service(this, "SaslClientFactory", NAME, Factory.class.getName(), null, null) {
            @Override
            public Object newInstance(Object parameter) {
                return new Factory();
            }
        });
    }

    private static final class Factory implements SaslClientFactory {
        @Override
        public SaslClient createSaslClient(
                String[] mechanisms,
                String authorizationId,
                String protocol,
                String server,
                Map<String, ?> properties,
                CallbackHandler handler)
                throws SaslException {
            try {
                Class.forName(SCRAM_MODULE);
            } catch (ClassNotFoundException e) {
                throw new SaslException(NAME + " needs kafka-clients on the class path", e);
            }
            return Sasl.createSaslClient(
                    new String[] {"SCRAM-SHA-256"}, authorizationId, protocol, server, properties, handler);
        }

        @Override
        public String[] getMechanismNames(Map<String, ?> properties) {
            return new String[] {NAME};
        }
    }
}
