/* SPDX-License-Identifier: Apache-2.0 */
/** The child JVM that runs Apache Kafka's Connect runtime. */
package io.sluice.connect.worker;
