/* SPDX-License-Identifier: Apache-2.0 */
/** The coordinators of groups on one node: the shell around the pure core. */
package io.sluice.actors.group.coordinator;
