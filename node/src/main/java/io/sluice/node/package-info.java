/* SPDX-License-Identifier: Apache-2.0 */
/** A node as its protocols see it, and how to open one. Each subject has a package below this one. */
package io.sluice.node;
