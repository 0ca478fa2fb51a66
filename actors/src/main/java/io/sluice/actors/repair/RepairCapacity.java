/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.actors.BoundedExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * What the repairs of a node share. A bad disk may damage all of its partitions at once.
 *
 * @param rounds one permit for each replica that asks for copies, which bounds the pieces in memory
 * @param segments checks and writes whole segments
 * @param pieces reads pieces for other replicas, which must not wait for whole segments
 */
public record RepairCapacity(Semaphore rounds, Executor segments, Executor pieces) {
    private static final int ROUNDS_MAX = 16;

    public static RepairCapacity of(Executor background) {
        return new RepairCapacity(
                new Semaphore(ROUNDS_MAX), new BoundedExecutor(background, 1), new BoundedExecutor(background, 1));
    }
}
