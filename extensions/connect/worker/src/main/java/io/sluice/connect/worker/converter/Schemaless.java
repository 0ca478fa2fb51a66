/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

/** Says that a value must go to its sink without a schema, because none of Connect would hold all of it. */
final class Schemaless extends RuntimeException {
    Schemaless() {
        super(null, null, false, false);
    }
}
