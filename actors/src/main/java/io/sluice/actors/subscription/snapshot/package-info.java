/* SPDX-License-Identifier: Apache-2.0 */
/** Subscriptions that start with the latest record of each key. See {@code docs/internals/snapshots.md}. */
package io.sluice.actors.subscription.snapshot;
