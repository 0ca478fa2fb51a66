/* SPDX-License-Identifier: Apache-2.0 */
/** Streams groups, tested with real Kafka Streams applications and with {@code kafka-streams-groups}. */
package io.sluice.system.streams;
