/* SPDX-License-Identifier: Apache-2.0 */
/** Kafka Connect's REST API on the node: the rights, and what the node changes in requests and responses. */
package io.sluice.connect.route;
