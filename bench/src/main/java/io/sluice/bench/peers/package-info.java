/* SPDX-License-Identifier: Apache-2.0 */
/** The load of {@code peers.sh}: several servers run at once, and take turns at one workload. */
package io.sluice.bench.peers;
