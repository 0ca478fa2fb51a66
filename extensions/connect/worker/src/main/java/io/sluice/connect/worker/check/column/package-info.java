/* SPDX-License-Identifier: Apache-2.0 */
/** Names the columns of a source whose values may not arrive as they are. It reads only the catalog, never a row. */
package io.sluice.connect.worker.check.column;
