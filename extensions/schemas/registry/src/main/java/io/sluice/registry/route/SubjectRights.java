/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import io.sluice.http.route.Caller;
import io.sluice.http.route.Right;
import io.sluice.registry.store.RegistryImage;
import io.sluice.registry.store.Version;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Kafka's ACLs know no subjects, so a subject has the rights of its topic. */
record SubjectRights(Caller caller, RegistryImage image) {
    static final Right FILTERED = Right.inHandler("a login; it shows the subjects with DESCRIBE");
    static final Right THROUGH_REFERRERS = Right.inHandler("DESCRIBE on a subject that has the schema or refers to it");

    /** On the path variable {@code subject}. */
    static Right on(Operation operation) {
        return new Right(
                true,
                false,
                operation + " on the subject",
                exchange -> exchange.caller().require(operation, topicOf(exchange.path("subject"))));
    }

    static Resource topicOf(String subject) {
        boolean hasSuffix = subject.endsWith("-key") || subject.endsWith("-value");
        return Resource.topic(hasSuffix ? subject.substring(0, subject.lastIndexOf('-')) : subject);
    }

    boolean maySee(String subject) {
        return caller.may(Operation.DESCRIBE, topicOf(subject));
    }

    /** Refuses in the same way whether the version exists or not. */
    void requireReadable(Version.Name name) {
        if (!mayRead(name)) {
            caller.require(Operation.DESCRIBE, topicOf(name.subject()));
        }
    }

    /** Whoever may read a schema needs all that it imports. */
    boolean mayRead(Version.Name wanted) {
        Set<Version.Name> seen = new HashSet<>();
        Deque<Version.Name> open = new ArrayDeque<>(List.of(wanted));
        while (!open.isEmpty()) {
            Version.Name name = open.remove();
            if (maySee(name.subject())) {
                return true;
            }
            image.referrers(name).stream().map(Version::name).filter(seen::add).forEach(open::add);
        }
        return false;
    }
}
