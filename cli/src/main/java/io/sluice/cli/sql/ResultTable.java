/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A table whose rows are printed before all of them are known. A column grows when a later value needs more room. */
final class ResultTable {
    /** So many rows are measured before the first is printed, unless they are flushed. */
    private static final int HELD_ROWS_MAX = 1000;

    /** One longer value moves the rest of its own row, and not all later rows. */
    private static final int WIDTH_MAX = 60;

    private static final int LIVE_WIDTH = 12;
    private static final Pattern NUMBER = Pattern.compile("INT|BIGINT|DOUBLE|DECIMAL");

    private final PrintWriter out;
    private final int[] widths;
    private final boolean[] numbers;
    private final List<List<String>> held = new ArrayList<>();
    private long rows;

    /** @param isLive the header will be printed before the first row, so its widths are a guess */
    ResultTable(JsonNode columns, boolean isLive, PrintWriter out) {
        this.out = out;
        widths = new int[columns.size()];
        numbers = new boolean[columns.size()];
        for (int c = 0; c < widths.length; c++) {
            String type = columns.get(c).path("type").asText();
            numbers[c] = NUMBER.matcher(type).lookingAt();
            if (isLive) {
                widths[c] = type.equals("TIMESTAMP") ? "2026-01-01T00:00:00.000".length() : LIVE_WIDTH;
            }
        }
        hold(columns.valueStream().map(column -> cell(column.path("name"))).toList());
    }

    void add(JsonNode values, boolean isDeleted) {
        List<String> cells = new ArrayList<>();
        for (int c = 0; c < widths.length; c++) {
            cells.add(cell(values.path(c)));
        }
        if (isDeleted) {
            cells.add("(deleted)");
        }
        rows++;
        hold(cells);
    }

    long rows() {
        return rows;
    }

    void flush() {
        StringBuilder lines = new StringBuilder();
        held.forEach(cells -> lines.append(line(cells)).append(System.lineSeparator()));
        held.clear();
        out.print(lines);
        out.flush();
    }

    private void hold(List<String> cells) {
        for (int c = 0; c < widths.length; c++) {
            widths[c] = Math.max(widths[c], Math.min(WIDTH_MAX, Screen.width(cells.get(c))));
        }
        held.add(cells);
        if (held.size() > HELD_ROWS_MAX) {
            flush();
        }
    }

    private String line(List<String> cells) {
        StringBuilder line = new StringBuilder();
        for (int c = 0; c < cells.size(); c++) {
            String cell = cells.get(c);
            String blank = c < widths.length ? " ".repeat(Math.max(0, widths[c] - Screen.width(cell))) : "";
            line.append(c < widths.length && numbers[c] ? blank + cell : cell + blank)
                    .append("  ");
        }
        return line.toString().stripTrailing();
    }

    private static String cell(JsonNode value) {
        return Screen.safe(value.isContainerNode() ? value.toString() : value.asText());
    }
}
