/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.util.Comparator;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.source.SourceConnector;

/**
 * One line of a service manifest: a class that a plugin offers.
 *
 * @param service the class or interface of Connect that it implements
 */
record Provider(String service, String className) implements Comparable<Provider> {
    static final String SOURCE = SourceConnector.class.getName();
    static final String SINK = SinkConnector.class.getName();

    boolean isConnector() {
        return service.equals(SOURCE) || service.equals(SINK);
    }

    @Override
    public int compareTo(Provider other) {
        return Comparator.comparing(Provider::className)
                .thenComparing(Provider::service)
                .compare(this, other);
    }
}
