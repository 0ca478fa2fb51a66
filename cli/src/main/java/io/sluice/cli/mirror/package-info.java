/* SPDX-License-Identifier: Apache-2.0 */
/** {@code sluice mirror}. MirrorMaker's connectors copy the records; these commands copy the rest, and tell when applications can switch. */
package io.sluice.cli.mirror;
