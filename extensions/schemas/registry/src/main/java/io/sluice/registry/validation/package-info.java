/* SPDX-License-Identifier: Apache-2.0 */
/** Refuses records that have no registered schema, or do not fit it. */
package io.sluice.registry.validation;
