/* SPDX-License-Identifier: Apache-2.0 */
/** The programs of {@code sql-queries.sh} and {@code nexmark.sh}: what a persistent query costs, beside Kafka Streams and Flink. */
package io.sluice.bench.sql;
