/* SPDX-License-Identifier: Apache-2.0 */
/** The log of one partition, which puts segments, recovery, retention, compaction and tiering together. */
package io.sluice.log.partition;
