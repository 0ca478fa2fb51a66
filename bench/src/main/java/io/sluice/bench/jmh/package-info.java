/* SPDX-License-Identifier: Apache-2.0 */
/** JMH benchmarks of inner loops: the storage engine, authorization and task assignment. Run them with {@code bench/jmh.sh}. */
package io.sluice.bench.jmh;
