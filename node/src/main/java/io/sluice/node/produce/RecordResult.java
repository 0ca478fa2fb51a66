/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

/**
 * The result of one record.
 *
 * @param offset -1 if it is not known: the record was not written, or long ago
 * @param duplicate the partition already had this sequence number of this producer
 * @param failure null if the record is written
 */
public record RecordResult(int partition, long offset, boolean duplicate, ProduceException failure) {}
