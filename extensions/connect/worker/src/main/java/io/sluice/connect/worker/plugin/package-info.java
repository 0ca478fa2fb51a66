/* SPDX-License-Identifier: Apache-2.0 */
/** Finds the classes that a connector names, and says what to do about a missing one. */
package io.sluice.connect.worker.plugin;
