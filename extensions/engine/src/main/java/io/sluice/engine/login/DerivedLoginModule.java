/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.login;

import java.security.Security;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.spi.LoginModule;

/**
 * The JAAS module of a derived login, with the options {@code username} and {@code password}. Loading it adds the SASL
 * mechanism to the JVM. The stored settings of connectors name this class, so it must not be renamed.
 */
public final class DerivedLoginModule implements LoginModule {
    static {
        Security.addProvider(new DerivedMechanism());
    }

    /** Kafka's client takes the name from the public credentials, and the password from the private ones. */
    @Override
    public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> shared, Map<String, ?> options) {
        subject.getPublicCredentials().add(options.get("username"));
        subject.getPrivateCredentials().add(options.get("password"));
    }

    @Override
    public boolean login() {
        return true;
    }

    @Override
    public boolean commit() {
        return true;
    }

    @Override
    public boolean abort() {
        return false;
    }

    @Override
    public boolean logout() {
        return true;
    }
}
