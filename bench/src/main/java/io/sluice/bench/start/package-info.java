/* SPDX-License-Identifier: Apache-2.0 */
/** The lower limit of a node's start and memory, for {@code akka-alone.sh}. */
package io.sluice.bench.start;
