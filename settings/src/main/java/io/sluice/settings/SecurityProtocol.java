/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.Arrays;
import java.util.Optional;

/** How a listener protects its connections. */
public enum SecurityProtocol {
    PLAINTEXT,
    SSL,
    SASL_PLAINTEXT,
    SASL_SSL;

    static Optional<SecurityProtocol> named(String name) {
        return Arrays.stream(values())
                .filter(one -> one.name().equalsIgnoreCase(name))
                .findFirst();
    }

    public boolean isTls() {
        return this == SSL || this == SASL_SSL;
    }

    public boolean isSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }
}
