/* SPDX-License-Identifier: Apache-2.0 */
/** How a command finds the HTTP port of a node, logs in, and calls it. */
package io.sluice.cli.connection;
