/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

/** A program that turns input into records exactly once, as {@link KillScenario} sees it. */
interface Pipeline {
    /** A topic that the program writes in transactions. */
    String outputTopic();

    /** Writes a little more input. */
    void feed();

    /** Kills the process that does the work, and lets another one take over. */
    void kill() throws Exception;

    /** Fails if the program has given up. */
    void assertRunning() throws Exception;

    /** Fails unless the committed output is the exact result of all input so far. */
    void assertOutputMatchesInput() throws Exception;
}
