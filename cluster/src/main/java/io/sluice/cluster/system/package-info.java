/* SPDX-License-Identifier: Apache-2.0 */
/** The settings and the scheduler of a node's actor system. */
package io.sluice.cluster.system;
