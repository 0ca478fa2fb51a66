/* SPDX-License-Identifier: Apache-2.0 */
/** Sending files over TLS, which rules out {@code sendfile}. */
package io.sluice.kafka.tls;
