/* SPDX-License-Identifier: Apache-2.0 */
/** Schemas as a registry has them: with references and ids, and how a record names its schema. */
package io.sluice.schemas.lookup;
