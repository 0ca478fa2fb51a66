/* SPDX-License-Identifier: Apache-2.0 */
/** Connects the replicas on this node with those on other nodes and with the controller. */
package io.sluice.cluster.replication;
