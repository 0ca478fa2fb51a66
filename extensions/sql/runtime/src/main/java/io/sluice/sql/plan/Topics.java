/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import java.util.OptionalInt;

/** What the planner must know about topics. */
@FunctionalInterface
public interface Topics {
    /** Empty if the topic does not exist. */
    OptionalInt partitions(String topic);
}
