/* SPDX-License-Identifier: Apache-2.0 */
/** Kafka's access control lists (ACLs), and their index. */
package io.sluice.security.acl;
