/* SPDX-License-Identifier: Apache-2.0 */
/** Delivers the refused records of a stopped sink again, without undoing what it has written since. */
package io.sluice.connectors.redelivery;
