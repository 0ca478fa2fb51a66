/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.lookup;

/**
 * A schema that another one imports.
 *
 * @param name a full type name in Avro, an import path in Protobuf, and a {@code $ref} in JSON Schema
 */
public record Reference(String name, String subject, int version) {}
