/* SPDX-License-Identifier: Apache-2.0 */
/** Writes records from inside a node: partitioning, batching, idempotence and transactions, wherever the partitions are led. */
package io.sluice.node.produce;
