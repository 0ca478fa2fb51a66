/* SPDX-License-Identifier: Apache-2.0 */
/** Engines: child JVMs that a node starts and owns. */
package io.sluice.engine;
