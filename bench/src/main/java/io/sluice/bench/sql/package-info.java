/* SPDX-License-Identifier: Apache-2.0 */
/** The programs of {@code sql-queries.sh}: what a persistent query costs, beside an application of Kafka Streams. */
package io.sluice.bench.sql;
