/* SPDX-License-Identifier: Apache-2.0 */
/** Quotas: how much a user, a client id or an address may use of one node, and how long it must pause when it uses more. */
package io.sluice.security.quota;
