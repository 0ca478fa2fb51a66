/* SPDX-License-Identifier: Apache-2.0 */
/** Decides what one session may do, by the ACLs and by the rights that no ACL changes. */
package io.sluice.security.access;
