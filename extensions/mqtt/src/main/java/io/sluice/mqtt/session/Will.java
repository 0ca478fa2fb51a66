/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.mqtt.message.Message;

/** The message that is published if a connection ends without a normal DISCONNECT. */
public record Will(Message message, long delaySeconds) {}
