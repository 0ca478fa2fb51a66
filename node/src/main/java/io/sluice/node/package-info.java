/* SPDX-License-Identifier: Apache-2.0 */
/** A node as its protocols and services see it, and the tree of its actors. Each subject has a package below this one. */
package io.sluice.node;
