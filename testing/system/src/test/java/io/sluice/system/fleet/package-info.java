/* SPDX-License-Identifier: Apache-2.0 */
/** The whole of {@code examples/fleet} on a secured cluster, under faults. */
package io.sluice.system.fleet;
