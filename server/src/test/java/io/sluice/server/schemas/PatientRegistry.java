/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.schemas;

import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.Patience;

/** The registry's time limits for a busy machine. {@code NodeSettings} can't have them: a node without the registry refuses its keys. */
public final class PatientRegistry {
    private PatientRegistry() {}

    public static SluiceBroker.Builder apply(SluiceBroker.Builder builder) {
        String patience = Long.toString(Patience.WITHIN.toMillis());
        return builder.config("sluice.schemas.timeout.ms", patience).config("sluice.validation.timeout.ms", patience);
    }
}
