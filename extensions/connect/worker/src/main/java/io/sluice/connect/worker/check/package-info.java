/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Keeps Debezium's sources from harming their database, and from missing rows unnoticed. Debezium's validation only logs
 * in, and its task publishes tables unchecked. This is the worker's job, because only it has the driver and surely
 * reaches the database. {@code Sources} is the entry.
 */
package io.sluice.connect.worker.check;
