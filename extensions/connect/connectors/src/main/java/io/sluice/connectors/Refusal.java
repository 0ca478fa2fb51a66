/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import org.apache.kafka.connect.errors.DataException;

/** Why one record cannot be written. It is no failure of the task, so it has one line and no stack trace. */
public final class Refusal extends DataException {
    public Refusal(String reason) {
        super(Messages.oneLine(reason));
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
