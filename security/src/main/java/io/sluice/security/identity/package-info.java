/* SPDX-License-Identifier: Apache-2.0 */
/** Who a client is, and where it comes from. */
package io.sluice.security.identity;
