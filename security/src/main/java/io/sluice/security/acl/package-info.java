/* SPDX-License-Identifier: Apache-2.0 */
/** Authorization for all protocols, with Kafka's access control lists (ACLs). Start at {@link io.sluice.security.access.Access}. */
package io.sluice.security.acl;
