/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.type.Field;
import java.util.OptionalInt;

/**
 * A column of a query's result.
 *
 * @param keyPart its index for {@link Key#part}, if it is part of the key. A deleted row still has such columns
 */
public record Output(Field field, Expression expression, OptionalInt keyPart) {}
