/* SPDX-License-Identifier: Apache-2.0 */
/** The retention of topics for which nobody has chosen one. It waits for the readers that still need the records. */
package io.sluice.node.retention;
