/* SPDX-License-Identifier: Apache-2.0 */
/** The cluster as the SQL process reaches it: logins, Kafka's clients and the registry. */
package io.sluice.sql.broker;
