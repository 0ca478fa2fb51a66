/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

/** A record of {@code __mqtt_retained}. */
sealed interface RetainedEvent permits RetainedEvent.Retained, Checkpoint {
    /** @param stored null if the topic has no retained message any more */
    record Retained(String topic, StoredMessage stored) implements RetainedEvent {}
}
