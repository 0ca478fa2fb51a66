/* SPDX-License-Identifier: Apache-2.0 */
/** The routes under {@code /v1/sql}. */
package io.sluice.sql.api.route;
