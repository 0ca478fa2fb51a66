/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import java.util.OptionalLong;

/**
 * The windows of an aggregate. All times are milliseconds.
 *
 * @param size the gap of sessions
 * @param advance equals the size, except for hopping windows
 */
public record Window(Type type, long size, long advance, OptionalLong retention, OptionalLong grace) {
    public enum Type {
        TUMBLING,
        HOPPING,
        SESSION
    }
}
