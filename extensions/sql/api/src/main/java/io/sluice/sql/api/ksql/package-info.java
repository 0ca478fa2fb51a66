/* SPDX-License-Identifier: Apache-2.0 */
/** The REST API of ksqlDB, for its clients and tools. It only translates: the process runs the statements. */
package io.sluice.sql.api.ksql;
