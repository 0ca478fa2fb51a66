/* SPDX-License-Identifier: Apache-2.0 */
/** What can be wrong with a connector that runs: refused records, replication slots and warnings. */
package io.sluice.connect.health;
