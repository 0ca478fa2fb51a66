/* SPDX-License-Identifier: Apache-2.0 */
/** The catalog in its topic: the stored form of its entries, and how processes read and change it. */
package io.sluice.sql.catalog;
