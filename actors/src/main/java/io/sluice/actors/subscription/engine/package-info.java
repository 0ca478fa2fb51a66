/* SPDX-License-Identifier: Apache-2.0 */
/** The stream stages and readers that run subscriptions. */
package io.sluice.actors.subscription.engine;
