/* SPDX-License-Identifier: Apache-2.0 */
/** Kafka Connect as the node sees it. */
package io.sluice.connect;
