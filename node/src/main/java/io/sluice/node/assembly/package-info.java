/* SPDX-License-Identifier: Apache-2.0 */
/** Puts the parts of a node together, and starts and stops them in order. */
package io.sluice.node.assembly;
