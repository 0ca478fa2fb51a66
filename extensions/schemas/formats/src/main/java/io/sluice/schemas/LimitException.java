/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas;

/** A schema or a record is above a limit. The node counts these by setting. */
public final class LimitException extends SchemaException {
    private final String setting;

    public LimitException(String problem, String setting) {
        super(problem + " (" + setting + ")");
        this.setting = setting;
    }

    public String setting() {
        return setting;
    }
}
