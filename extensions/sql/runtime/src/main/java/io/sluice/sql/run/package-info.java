/* SPDX-License-Identifier: Apache-2.0 */
/** Queries as applications of Kafka Streams: which process runs them, how they start and stop, and what they leave behind. */
package io.sluice.sql.run;
