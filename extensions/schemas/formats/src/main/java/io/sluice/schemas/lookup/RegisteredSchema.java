/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.lookup;

import io.sluice.schemas.ParsedSchema;

/** A schema that records can name. */
public record RegisteredSchema(int id, SchemaType type, ParsedSchema parsed) {}
