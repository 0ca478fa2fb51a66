/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Json;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes Debezium's geometric objects as the databases read them. Most have a field with well-known binary (WKB). */
final class Geometry {
    /** The byte order, the type and the number of points stand before the points. */
    private static final int LINE_HEADER_BYTES = 9;

    /** A polygon also has the number of its rings. */
    private static final int POLYGON_HEADER_BYTES = 13;

    private Geometry() {}

    /** MySQL stores the id of the reference system before the WKB. */
    static byte[] mysql(Map<?, ?> shape) {
        byte[] wkb = Conversion.bytes(shape.get("wkb"));
        return ByteBuffer.allocate(Integer.BYTES + wkb.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(shape.get("srid") instanceof Number srid ? srid.intValue() : 0)
                .put(wkb)
                .array();
    }

    static String postgres(Map<?, ?> shape) {
        if (shape.containsKey("x")) {
            return "(" + shape.get("x") + "," + shape.get("y") + ")";
        } else if (shape.get("center") instanceof Map<?, ?> center) {
            return "<" + postgres(center) + "," + shape.get("radius") + ">";
        } else if (shape.containsKey("a")) {
            return "{" + shape.get("a") + "," + shape.get("b") + "," + shape.get("c") + "}";
        }
        Map<?, ?> details = shape.get("extensions") instanceof Map<?, ?> extensions ? extensions : Map.of();
        return switch (String.valueOf(details.get("type"))) {
            case "lseg", "path" -> {
                String points = String.join(",", points(shape, LINE_HEADER_BYTES, 1));
                yield "true".equals(details.get("closed")) ? "(" + points + ")" : "[" + points + "]";
            }
            case "box" -> {
                List<String> corners = points(shape, POLYGON_HEADER_BYTES, 4);
                yield corners.get(0) + "," + corners.get(2);
            }
            case "polygon" -> {
                // A ring repeats its first point, and PostgreSQL does not.
                List<String> ring = points(shape, POLYGON_HEADER_BYTES, 1);
                yield "(" + String.join(",", ring.subList(0, Math.max(1, ring.size() - 1))) + ")";
            }
            default -> Json.text(shape);
        };
    }

    private static List<String> points(Map<?, ?> shape, int headerBytes, int least) {
        ByteBuffer wkb = ByteBuffer.wrap(Conversion.bytes(shape.get("wkb"))).position(headerBytes);
        wkb.order(wkb.get(0) == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        var points = new ArrayList<String>();
        while (wkb.remaining() >= 2 * Double.BYTES) {
            points.add("(" + wkb.getDouble() + "," + wkb.getDouble() + ")");
        }
        if (points.size() < least) {
            throw new IllegalArgumentException("too few points");
        }
        return points;
    }
}
