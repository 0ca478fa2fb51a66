/* SPDX-License-Identifier: Apache-2.0 */
/**
 * {@code sluice connect}: clients of Connect's REST API at a node. Nothing here uses a class of Connect, which is not on the class path of the command line.
 */
package io.sluice.cli.connect;
