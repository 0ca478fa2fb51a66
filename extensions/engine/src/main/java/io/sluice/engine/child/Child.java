/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.BooleanSupplier;

/**
 * Ties an engine's JVM to the node that started it. The JVM exits when its standard input ends, which also happens
 * when the node is killed. An engine stops its work in a shutdown hook.
 */
public final class Child {
    private static final long CLEAN_STOP_MS = 10_000;

    private final InputStream input;
    private final PrintStream output;
    private final Map<String, String> settings;
    private final byte[] authorization;
    private volatile BooleanSupplier healthy = () -> true;

    private Child(InputStream input, PrintStream output) throws IOException {
        this.input = input;
        this.output = output;
        Map<String, String> all = ChildProtocol.readSettings(input);
        this.authorization = all.remove(ChildProtocol.AUTHORIZATION).getBytes(UTF_8);
        this.settings = Map.copyOf(all);
    }

    /** Call it first in {@code main}. Whatever is printed afterwards goes to the log. */
    public static Child attach() throws IOException {
        Child child = new Child(System.in, System.out);
        PrintStream log = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);
        System.setIn(InputStream.nullInputStream());
        System.setOut(log);
        System.setErr(log);
        Runtime.getRuntime().addShutdownHook(new Thread(Child::limitStop, "engine-stop"));
        new Thread(child::followNode, "engine-input").start();
        return child;
    }

    public Map<String, String> settings() {
        return settings;
    }

    /** Whether a request comes from the node, by the value of its header {@code Authorization}, which may be null. */
    public boolean isFromNode(String header) {
        return header != null && MessageDigest.isEqual(authorization, header.getBytes(UTF_8));
    }

    /**
     * Tells the node that the engine serves HTTP on a port of 127.0.0.1.
     *
     * @param check is asked at each probe, and must not block. The node restarts an engine that stays unhealthy
     */
    public void ready(int port, BooleanSupplier check) {
        healthy = check;
        send(ChildProtocol.READY + port);
    }

    /** Gives the node a reason that users can act on, and exits. */
    public void fail(String reason) {
        send(ChildProtocol.FAILED + reason.replaceAll("\\s+", " "));
        Runtime.getRuntime().exit(1);
    }

    private void followNode() {
        try {
            while (input.read() >= 0) {
                if (healthy.getAsBoolean()) {
                    Runtime jvm = Runtime.getRuntime();
                    send(ChildProtocol.ALIVE + (jvm.totalMemory() - jvm.freeMemory()) + " " + jvm.maxMemory());
                }
            }
        } catch (IOException | RuntimeException failure) {
            System.err.println("The link to the node has failed: " + failure);
        } finally {
            Runtime.getRuntime().exit(0);
        }
    }

    private void send(String message) {
        output.writeBytes((message + "\n").getBytes(UTF_8));
        output.flush();
    }

    /** A hook that hangs would leave an orphan, because a killed node can't kill its child. */
    private static void limitStop() {
        TimerTask halt = new TimerTask() {
            @Override
            public void run() {
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
                Runtime.getRuntime().halt(1);
            }
        };
        new Timer("engine-halt", true).schedule(halt, CLEAN_STOP_MS);
    }
}
