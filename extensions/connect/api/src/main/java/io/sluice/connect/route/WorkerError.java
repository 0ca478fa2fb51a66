/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import io.sluice.engine.proxy.EngineProxy.Answer;

/** Ends a client's request with the worker's answer to one that the node has made for it. */
final class WorkerError extends RuntimeException {
    final transient Answer answer;

    WorkerError(Answer answer) {
        super(null, null, false, false);
        this.answer = answer;
    }
}
