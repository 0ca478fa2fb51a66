/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;
import java.util.List;

/**
 * What a replica has given up.
 *
 * @param refusal why damage remains among the named offsets; null if none does
 */
public record GiveUpResult(List<Damage> givenUp, String refusal) {
    public static GiveUpResult refused(String reason) {
        return new GiveUpResult(List.of(), reason);
    }
}
