/* SPDX-License-Identifier: Apache-2.0 */
/** Starts, watches and stops the child JVM of an engine. It knows nothing about the program that the child runs. */
package io.sluice.engine.supervisor;
