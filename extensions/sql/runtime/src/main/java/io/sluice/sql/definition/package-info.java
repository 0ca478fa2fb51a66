/* SPDX-License-Identifier: Apache-2.0 */
/** What statements do to the catalog. It is pure: a {@link io.sluice.sql.definition.Change} says what else must happen. */
package io.sluice.sql.definition;
