/* SPDX-License-Identifier: Apache-2.0 */
/** Delivers the rows of live queries and lookups to clients. */
package io.sluice.sql.api.live;
