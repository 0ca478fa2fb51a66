/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

/**
 * What an acquisition has found of suspects. A <em>suspect</em> is a record whose locks were lost too often, so it may be what
 * ends its workers. It goes to a worker that holds nothing else, and so takes no other record with it.
 */
public enum Suspect {
    NONE,
    /** The next record is one, and the owner has not asked for suspects. */
    WAITS,
    /** The only acquired record is one. */
    TAKEN
}
