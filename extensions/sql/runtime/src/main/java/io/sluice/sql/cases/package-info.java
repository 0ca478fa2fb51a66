/* SPDX-License-Identifier: Apache-2.0 */
/** {@code sluice sql test}: runs statements without a broker, and compares what they write with what a case expects. */
package io.sluice.sql.cases;
