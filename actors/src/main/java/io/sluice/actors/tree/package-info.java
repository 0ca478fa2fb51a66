/* SPDX-License-Identifier: Apache-2.0 */
/** The parents in the tree of a node's actors. */
package io.sluice.actors.tree;
