/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

/** Where an engine is in its life. {@link Supervision} has the transitions. */
public enum EngineState {
    /** There is no process, and none is needed. */
    STOPPED,
    /** The process has not said yet that it is ready. */
    STARTING,
    /** The process serves requests. */
    RUNNING,
    /** The process has ended, and is started again after a delay. */
    WAITING,
    /** The process was asked to end. */
    STOPPING
}
