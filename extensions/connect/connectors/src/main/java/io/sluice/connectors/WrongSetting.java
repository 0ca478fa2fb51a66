/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import org.apache.kafka.connect.errors.ConnectException;

/** A failure that the user can correct in one setting. Validation shows it beside that setting. */
public final class WrongSetting extends ConnectException {
    private final String setting;

    public WrongSetting(String setting, String message) {
        super(message);
        this.setting = setting;
    }

    public String setting() {
        return setting;
    }
}
