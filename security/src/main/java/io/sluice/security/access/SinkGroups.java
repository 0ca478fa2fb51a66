/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.access;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The groups in which sinks keep their positions. Other clients may not change them. No method blocks. */
@FunctionalInterface
public interface SinkGroups {
    SinkGroups NONE = _ -> List.of();

    /** The names of the sinks that read in a group. */
    List<String> sinksOf(String group);

    /** Completes once {@link #sinksOf} knows the stored sinks. After a failure, the next call tries again. */
    default CompletionStage<?> loaded() {
        return CompletableFuture.completedFuture(null);
    }
}
