/* SPDX-License-Identifier: Apache-2.0 */
/** Plug-ins for MirrorMaker's connectors. The stored settings of mirrors name these classes, so they must keep their names. */
package io.sluice.connect.worker.mirror;
