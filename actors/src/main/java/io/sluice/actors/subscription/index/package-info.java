/* SPDX-License-Identifier: Apache-2.0 */
/** Looks subscribers up by the values that their filters require, so that a record costs nothing for those who do not get it. */
package io.sluice.actors.subscription.index;
