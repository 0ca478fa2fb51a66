/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

/** A read has met damage that the log already knows. */
public final class DamagedRangeException extends LogCorruptException {
    private final transient Damage damage;

    public DamagedRangeException(Damage damage) {
        super(damage.toString(), damage.from());
        this.damage = damage;
    }

    public Damage damage() {
        return damage;
    }
}
