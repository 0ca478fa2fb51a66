/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

import io.sluice.log.batch.Record;
import java.util.List;

record TestRecord(int partition, long timestampMs, byte[] key, byte[] value, List<Record.Header> headers)
        implements ProducerRecord {}
