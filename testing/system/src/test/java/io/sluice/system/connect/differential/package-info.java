/* SPDX-License-Identifier: Apache-2.0 */
/** Copies tables through Debezium and the jdbc sink, and demands that Sluice has announced every difference. */
package io.sluice.system.connect.differential;
