/* SPDX-License-Identifier: Apache-2.0 */
/** The data directory of a node: its lock, its owner and its identity. */
package io.sluice.node.directory;
