/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.util.List;
import org.apache.kafka.common.header.Header;

/**
 * What a line of {@code produce} says about a record.
 *
 * @param topic from which it was exported; null if it names none
 * @param partition null if it names none
 * @param offset that it had there; null if it names none
 * @param timestamp null for the time at which it is written
 * @param key null for none
 * @param value null for a tombstone
 */
record NewRecord(
        String topic, Integer partition, Long offset, Long timestamp, byte[] key, byte[] value, List<Header> headers) {}
