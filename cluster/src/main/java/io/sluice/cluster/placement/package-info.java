/* SPDX-License-Identifier: Apache-2.0 */
/** Pure rules for which brokers get the replicas of a partition. The controller, REST and the command line share them. */
package io.sluice.cluster.placement;
