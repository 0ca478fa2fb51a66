/* SPDX-License-Identifier: Apache-2.0 */
/** From a plan's steps to a topology of Kafka Streams. */
package io.sluice.sql.topology;
