/* SPDX-License-Identifier: Apache-2.0 */
/** The voters of the metadata as one node knows them, in memory and in its data directory. */
package io.sluice.cluster.voters;
