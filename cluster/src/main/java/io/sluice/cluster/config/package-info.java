/* SPDX-License-Identifier: Apache-2.0 */
/** The settings that the metadata stores for brokers, topics and groups: their checks, and the values in force. */
package io.sluice.cluster.config;
