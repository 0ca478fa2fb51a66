/* SPDX-License-Identifier: Apache-2.0 */
/** The write-ahead journal of a node, with which one force makes the appends of many logs durable. */
package io.sluice.log.journal;
