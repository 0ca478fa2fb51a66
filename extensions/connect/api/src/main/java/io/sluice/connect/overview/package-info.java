/* SPDX-License-Identifier: Apache-2.0 */
/** Connectors and plugins of the whole cluster, for the console and the command line. */
package io.sluice.connect.overview;
