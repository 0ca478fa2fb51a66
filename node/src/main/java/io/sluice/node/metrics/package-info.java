/* SPDX-License-Identifier: Apache-2.0 */
/** Publishes what the node counts. */
package io.sluice.node.metrics;
