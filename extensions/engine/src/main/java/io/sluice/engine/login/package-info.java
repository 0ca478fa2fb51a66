/* SPDX-License-Identifier: Apache-2.0 */
/** Lets the Kafka clients in an engine's process use a derived login. It is compiled against the JDK alone. */
package io.sluice.engine.login;
