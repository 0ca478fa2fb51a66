/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaLookup;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.sql.SqlException;

/** The schema registry as a query's owner sees it. Thread-safe. */
public interface Registry extends SchemaLookup {
    /** @throws SqlException if the subject refuses the schema */
    RegisteredSchema register(String subject, SchemaSource source);
}
