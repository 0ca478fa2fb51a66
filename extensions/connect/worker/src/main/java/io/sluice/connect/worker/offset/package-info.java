/* SPDX-License-Identifier: Apache-2.0 */
/** The worker's view of the offsets of source connectors. */
package io.sluice.connect.worker.offset;
