/* SPDX-License-Identifier: Apache-2.0 */
/** The sink for PostgreSQL and MySQL. */
package io.sluice.connectors.jdbc;
