/* SPDX-License-Identifier: Apache-2.0 */
/** Shared subscriptions, which are share groups with one worker for each subscriber. */
package io.sluice.mqtt.share;
