/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

/** What a {@link LivePublication} tells the core that decides for it. */
interface PublisherCore extends ConnectionEvents {
    /** The subscriber is there. */
    void start();

    /** @param n at least 1 */
    void onRequest(long n);

    void onCancel();

    void fail(Throwable error);

    boolean isOver();

    /** Not by the rules: the subscription ends with it. */
    default void onBadRequest(long n) {
        fail(new IllegalArgumentException(
                "request(" + n + "): the number must be positive (Reactive Streams, rule 3.9)"));
    }
}
