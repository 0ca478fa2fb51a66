/* SPDX-License-Identifier: Apache-2.0 */
/** Debezium's events for TRUNCATE. */
package io.sluice.connect.worker.truncate;
