/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import io.sluice.engine.child.Child;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/** The JVM of a node's Connect worker. The node starts it, and sends its settings to its standard input. */
public final class WorkerMain {
    private static final String SNAPPY_FOLDER = "org.xerial.snappy.lib.path";

    private WorkerMain() {}

    public static void main(String[] args) throws IOException {
        Child child = Child.attach();
        Map<String, String> settings = new HashMap<>(child.settings());
        WorkerLogging.configure(settings.remove("sluice.log.level"));
        loadCodecs();
        try {
            new NodeWorker().start(child, settings);
        } catch (Exception | LinkageError failure) {
            LoggerFactory.getLogger(WorkerMain.class).info("The worker could not start", failure);
            child.fail(rootCause(failure));
        }
    }

    /**
     * Only one class loader can have a native library. The worker takes those of the distribution first, so that a plugin
     * with its own copy of a codec unpacks its own library.
     */
    private static void loadCodecs() {
        if (System.getProperty(SNAPPY_FOLDER) == null) {
            return;
        }
        for (String codec :
                List.of("org.xerial.snappy.Snappy", "com.github.luben.zstd.Zstd", "net.jpountz.lz4.LZ4JNI")) {
            try {
                Class.forName(codec);
            } catch (ClassNotFoundException | Error failure) {
                LoggerFactory.getLogger(WorkerMain.class).warn("{} can't be loaded: {}", codec, rootCause(failure));
            }
        }
        System.clearProperty(SNAPPY_FOLDER);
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
