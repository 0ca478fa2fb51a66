/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import io.sluice.actors.subscription.PartitionName;
import io.sluice.log.batch.Record;
import java.util.List;

/**
 * Records of one partition that are locked for one worker.
 *
 * @param records at least one, in the order of the log
 * @param counts the delivery count of each record
 */
public record Deliveries(PartitionName partition, int lockMs, List<Record> records, List<Integer> counts) {}
