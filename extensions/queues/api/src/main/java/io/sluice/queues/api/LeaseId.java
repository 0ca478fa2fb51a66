/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import io.sluice.http.route.JsonBody;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the owner of locks to HTTP clients: {@code OWNER} for a lease, {@code OWNER.NODE} for a stream. The owner is random, so only its worker can acknowledge.
 *
 * @param node the node that runs the stream; {@link #NO_STREAM} for a lease
 */
record LeaseId(UUID owner, int node) {
    static final int NO_STREAM = -1;

    private static final Pattern FORM =
            Pattern.compile("([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?:\\.(\\d{1,10}))?");

    static LeaseId parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw JsonBody.bad("The member lease must be the lease that came with the records.");
        }
        return new LeaseId(
                UUID.fromString(parts.group(1)),
                parts.group(2) == null ? NO_STREAM : (int) Long.parseLong(parts.group(2)));
    }

    @Override
    public String toString() {
        return node == NO_STREAM ? owner.toString() : owner + "." + node;
    }
}
