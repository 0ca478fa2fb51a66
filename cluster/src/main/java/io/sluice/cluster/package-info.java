/* SPDX-License-Identifier: Apache-2.0 */
/** Membership, voters, metadata, the controller, sharding, and the calls between nodes. */
package io.sluice.cluster;
