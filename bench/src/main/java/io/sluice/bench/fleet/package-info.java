/* SPDX-License-Identifier: Apache-2.0 */
/** The load, the checks and the peers' programs of {@code fleet.sh}. The trucks are those of {@code examples/fleet}. */
package io.sluice.bench.fleet;
