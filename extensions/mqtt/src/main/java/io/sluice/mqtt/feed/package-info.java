/* SPDX-License-Identifier: Apache-2.0 */
/** Reads the routed partitions once for a node, passes their messages to subscribers, and keeps the retained messages. */
package io.sluice.mqtt.feed;
