/* SPDX-License-Identifier: Apache-2.0 */
/** An engine's side of the protocol with its node. It runs in the child JVM, so it uses only the JDK. */
package io.sluice.engine.child;
