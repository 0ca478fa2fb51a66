/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import java.io.IOException;
import java.util.concurrent.CompletionStage;

/**
 * What a reader asked for is in the object store, and its download has begun. The reader waits for {@link #ready} and
 * asks again, <b>with a new view</b>. It may have to do so several times, and for as long as the store is down.
 */
public final class NotCachedException extends IOException {
    private final transient CompletionStage<Void> ready;

    public NotCachedException(CompletionStage<Void> ready) {
        super("the records are not yet downloaded from the object store");
        this.ready = ready;
    }

    /** Never fails. It completes on a thread of the downloads, which must not be held up. */
    public CompletionStage<Void> ready() {
        return ready;
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
