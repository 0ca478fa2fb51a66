/* SPDX-License-Identifier: Apache-2.0 */
/** Checks segments, and replaces their damaged parts with batches from elsewhere. */
package io.sluice.log.repair;
