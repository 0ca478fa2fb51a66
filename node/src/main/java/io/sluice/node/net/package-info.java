/* SPDX-License-Identifier: Apache-2.0 */
/**
 * What the protocols on Netty share: the transport, and TLS with BoringSSL or the JDK. Netty is an optional dependency of this module, so
 * only this package may use it, and the node does not use this package.
 */
package io.sluice.node.net;
