/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.log.batch.Record;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Which keys {@code query/ID} of the catalog have a value. Only the process understands the values. Thread-safe. */
public final class StoredQueries {
    private final Set<String> keys = ConcurrentHashMap.newKeySet();

    public void apply(SubscriptionEvent event) {
        if (event instanceof SubscriptionEvent.Records read) {
            read.records().forEach(this::apply);
        }
    }

    void apply(Record record) {
        String key = record.key() == null
                ? ""
                : UTF_8.decode(record.key().duplicate()).toString();
        if (record.value() == null) {
            keys.remove(key);
        } else if (key.startsWith("query/")) {
            keys.add(key);
        }
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }
}
