/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

/**
 * Fails a task for a reason that is not in its record. With {@code errors.tolerance=all}, Connect skips the record after
 * any exception of a converter, even a retriable one. Only an error gets past that.
 */
final class TaskFailure extends Error {
    TaskFailure(String message) {
        super(message);
    }
}
