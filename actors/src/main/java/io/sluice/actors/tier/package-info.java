/* SPDX-License-Identifier: Apache-2.0 */
/** What a replica does with the object store, without actors. docs/internals/tiering.md explains why it is safe. */
package io.sluice.actors.tier;
