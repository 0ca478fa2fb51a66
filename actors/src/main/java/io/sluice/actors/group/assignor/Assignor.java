/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.PartitionSet;
import java.util.List;

/** Distributes partitions among the members of a group. */
public interface Assignor {
    /** The name of the assignor of share groups. */
    String SIMPLE = "simple";

    /** The target of each member, in the order of the members. */
    List<PartitionSet> assign(List<Subscriber> members);

    static Assignor named(String name) {
        return switch (name) {
            case "uniform" -> new UniformAssignor();
            case "range" -> new RangeAssignor();
            case SIMPLE -> new SimpleAssignor();
            default -> throw new IllegalArgumentException("Unknown assignor " + name);
        };
    }
}
