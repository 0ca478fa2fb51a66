/* SPDX-License-Identifier: Apache-2.0 */
/** Real nodes inside a test's JVM, for the modules that depend on {@code cluster}. Their fixtures add a protocol and a client. */
package io.sluice.testing.node;
