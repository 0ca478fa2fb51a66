/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** All that the supervisor knows about the program of an engine. */
public interface EngineProgram {
    /** In lower case, as in {@code connect}. It names the log file and tags the metrics. */
    String name();

    /** What messages call the process, as in {@code Connect worker}. */
    String title();

    /** Why the engine can't run on this node at all, as a sentence that says what to do. Must not block. */
    Optional<String> obstacle();

    /** Called before each start. It may read files. The message of a failure is shown to users. */
    CompletionStage<Launch> prepare();

    /**
     * Why a process that was started with the last {@link #prepare} must be replaced, as in {@code its plugins have
     * changed}. Called before each request and at each probe. It may read files.
     */
    Optional<String> outdated();

    /**
     * How to start the child.
     *
     * @param jar its manifest names the main class and the class path
     * @param javaOptions win over the supervisor's own
     * @param settings go to the child's standard input, so they may be secret
     * @param hiddenVariables of the node's environment, which the child does not inherit
     */
    record Launch(Path jar, List<String> javaOptions, Map<String, String> settings, Set<String> hiddenVariables) {
        @Override
        public String toString() {
            return jar + " " + javaOptions;
        }
    }
}
