/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import io.sluice.mqtt.message.Reason;
import io.sluice.security.access.Access;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** The connection that a member works for, with the callbacks of {@link SharedSubscription.Joiner#join}. */
record Subscriber(
        Access access,
        String clientId,
        Executor thread,
        Consumer<Reason> started,
        Runnable available,
        Consumer<Reason> failed)
        implements Executor {
    @Override
    public void execute(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException stopped) {
            // The listener has closed its connections, and with them their members.
        }
    }
}
