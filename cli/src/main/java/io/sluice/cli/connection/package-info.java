/* SPDX-License-Identifier: Apache-2.0 */
/** How a command reaches a cluster, over Kafka's protocol or HTTP, and how it words a failure. */
package io.sluice.cli.connection;
