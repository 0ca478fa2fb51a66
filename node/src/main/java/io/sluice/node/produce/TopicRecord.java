/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

/** A record of a request that writes to several topics. */
public record TopicRecord(String topic, ProducerRecord record) {}
