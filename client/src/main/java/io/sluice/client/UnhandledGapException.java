/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

/** Tells a subscription that its listener has not overridden {@link SubscriptionListener#onGap}. */
final class UnhandledGapException extends RuntimeException {
    private static final long serialVersionUID = 1L;
}
