/* SPDX-License-Identifier: Apache-2.0 */
/** What the logs of a node count. */
package io.sluice.log.meters;
