/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import java.util.function.ObjDoubleConsumer;

/** What one server does in one turn. */
interface Workload {
    /** @param figures takes the name and value of each result */
    void run(Server server, boolean warmup, ObjDoubleConsumer<String> figures) throws Exception;
}
