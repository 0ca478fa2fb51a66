/* SPDX-License-Identifier: Apache-2.0 */
/** How rows become the bytes of keys and values, and back. */
package io.sluice.sql.format;
