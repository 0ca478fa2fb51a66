/* SPDX-License-Identifier: Apache-2.0 */
/** How far groups are behind the ends of their partitions. */
package io.sluice.node.lag;
