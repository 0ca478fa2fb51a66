/* SPDX-License-Identifier: Apache-2.0 */
/** How the keys, values and headers of records appear in JSON. */
package io.sluice.http.encoding;
