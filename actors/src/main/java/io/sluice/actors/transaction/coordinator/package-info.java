/* SPDX-License-Identifier: Apache-2.0 */
/** The coordinators of transactions on one node: the shell around the pure core. */
package io.sluice.actors.transaction.coordinator;
