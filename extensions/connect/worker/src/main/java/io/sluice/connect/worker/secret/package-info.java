/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Keeps secrets inside the worker. It resolves them for plugins, and removes them from everything that leaves the
 * process: answers, the log, traces and task configurations. The node therefore filters nothing.
 */
package io.sluice.connect.worker.secret;
