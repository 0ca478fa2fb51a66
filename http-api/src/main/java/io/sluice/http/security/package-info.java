/* SPDX-License-Identifier: Apache-2.0 */
/** Users, ACLs and quotas over REST, with the rights that Kafka's APIs need for them. */
package io.sluice.http.security;
