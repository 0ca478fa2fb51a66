/* SPDX-License-Identifier: Apache-2.0 */
/** What the formats with schemas share: the use of the registry, and the conversions between a schema and columns. */
package io.sluice.sql.format.schema;
