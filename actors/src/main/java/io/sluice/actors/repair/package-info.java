/* SPDX-License-Identifier: Apache-2.0 */
/** Replaces the damaged ranges of a replica's log with copies from other replicas or the object store. */
package io.sluice.actors.repair;
