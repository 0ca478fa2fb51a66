/* SPDX-License-Identifier: Apache-2.0 */
/**
 * What Debezium's validation leaves out. It only logs in: a wrong {@code wal_level} fails the task later, and a table
 * that does not exist is never reported. The worker checks these, because only it has the driver and surely reaches the
 * database.
 */
package io.sluice.connect.worker.check;
