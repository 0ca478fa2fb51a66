/* SPDX-License-Identifier: Apache-2.0 */
/** Sluice's own format for rows in internal topics and stores. */
package io.sluice.sql.format.binary;
