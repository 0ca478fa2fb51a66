/* SPDX-License-Identifier: Apache-2.0 */
/** A node's share of tiered storage: its checked store, the disk that frees itself, and the removal of objects that are given up. */
package io.sluice.node.tier;
