/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.actors.tier.TierStep;
import io.sluice.log.tier.PartitionObjects;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** What {@link Repairs} needs of the partition's actor, or of the simulation. */
public interface RepairHost {
    int self();

    /** The other brokers that should have a replica, with a vote or without. */
    List<Integer> otherReplicas();

    /** The reply comes exactly once, on any thread. */
    void ask(int broker, RepairRequest request, Consumer<RepairAnswer> reply);

    /** Asked only if the log is tiered. */
    PartitionObjects objects(int generation) throws IOException;

    /** Asks this broker to lead, if the own replica does. */
    void handOver(int broker) throws IOException;

    void publish(RepairStatus status, List<RepairEvent> events);

    RepairCapacity capacity();

    /** Has the owner apply a completion while no appends are prepared. Any thread may call this. */
    void tell(TierStep.Completion completion);

    /** The same after a pause of at most this length. */
    void tellLater(long pauseMs, TierStep.Completion completion);

    long nowMs();

    Logger logger();
}
