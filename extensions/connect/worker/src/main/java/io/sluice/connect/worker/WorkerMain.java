/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import io.sluice.engine.child.Child;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/** The JVM of a node's Connect worker. The node starts it, and sends its settings to its standard input. */
public final class WorkerMain {
    private WorkerMain() {}

    public static void main(String[] args) throws IOException {
        Child child = Child.attach();
        Map<String, String> settings = new HashMap<>(child.settings());
        WorkerLogging.configure(settings.remove("sluice.log.level"));
        try {
            new NodeWorker().start(child, settings);
        } catch (Exception | LinkageError failure) {
            LoggerFactory.getLogger(WorkerMain.class).info("The worker could not start", failure);
            child.fail(rootCause(failure));
        }
    }

    /** One line for users; the log has the stack trace. */
    static String rootCause(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root instanceof LinkageError || root instanceof ClassNotFoundException
                ? root.getClass().getSimpleName() + ": " + root.getMessage()
                : Objects.requireNonNullElse(root.getMessage(), root.toString());
    }
}
