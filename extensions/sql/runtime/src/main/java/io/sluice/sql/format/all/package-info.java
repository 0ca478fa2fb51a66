/* SPDX-License-Identifier: Apache-2.0 */
/** The list of all formats. It is apart from their interfaces, which each of them depends on. */
package io.sluice.sql.format.all;
