/* SPDX-License-Identifier: Apache-2.0 */
/** Connects transaction coordinators and partitions across nodes: requests, enrolments, markers and producer ids. */
package io.sluice.node.transaction;
