/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.mqtt.state.Subscription;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The sessions of the whole cluster, for administrators. A stage fails if a coordinator cannot be reached. */
public interface Clients {
    /** The largest page. */
    int PAGE_MAX = 1_000;

    /**
     * A page of the sessions, in the order of their client ids. It is empty if the cluster does not use MQTT.
     *
     * @param total of all sessions, whatever the prefix
     * @param connected of all sessions, those that have a connection
     * @param more whether further sessions follow
     */
    record Page(List<ClientSummary> clients, long total, long connected, boolean more) {}

    /** The first {@link #PAGE_MAX} filters of a session, in the order of their text, and how many it has. */
    record Filters(List<String> first, int total) {
        public static Filters of(Collection<Subscription> all) {
            return new Filters(
                    all.stream()
                            .map(Subscription::name)
                            .sorted()
                            .limit(PAGE_MAX)
                            .toList(),
                    all.size());
        }
    }

    /**
     * @param search a part of the client ids, in upper or lower case
     * @param after the last client id of the previous page, or the empty string
     */
    CompletionStage<Page> list(String prefix, String search, String after, int limit);

    /** Empty if there is no such session. */
    CompletionStage<Optional<Filters>> filters(String clientId);

    /** Closes the connection and ends the session, which publishes its will. False if there is no such session. */
    CompletionStage<Boolean> remove(String clientId);
}
