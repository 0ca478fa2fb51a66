/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws one table, and then what happens to its rows and columns. */
final class History {
    private static final int IDS = 40;

    /** The statements of one round. The user runs {@code inTarget} first, while the sink has nothing to do. */
    record Round(List<String> inTarget, List<String> inSource) {}

    final Table table;
    final Route route;

    private final Server server;
    private final SplittableRandom random;
    private final boolean targetFirst;
    private final List<String> keys = new ArrayList<>();

    /** These are the types of the columns that are added, renamed and widened, each with its wider type. */
    private final Map<HardType, HardType> wider = new LinkedHashMap<>();

    private int names;

    History(Server server, SplittableRandom random, String schema, String name, Route route, boolean sinkWaits) {
        this.server = server;
        this.random = random;
        this.route = route;
        targetFirst = route != Route.CREATED && !sinkWaits;
        wider.put(type("int", "7", "-2147483648"), type("bigint", "9007199254740993", "7"));
        wider.put(type("varchar(5)", "'ab'", "''"), type("varchar(50)", "'more than five'", "'ab      '"));
        wider.put(type("decimal(10,2)", "12.5", "-0.01"), type("decimal(20,6)", "0.123456", "12345678901234"));
        wider.put(
                type(server.timestamp() + "(3)", "'2024-02-29 12:34:56.789'", "'1970-01-01 00:00:01'"),
                type(server.timestamp() + "(6)", "'2024-02-29 12:34:56.789012'", "'1970-01-01 00:00:01.000001'"));
        table = new Table(schema, name, Set.of(route));
        table.partitions = oneIn(2) ? 1 : random.nextInt(2, 4);
        table.fullIdentity = oneIn(5);
        table.tag = oneIn(3) ? Optional.of(pick(wider.keySet())) : Optional.empty();
        for (int i = 0; i < 3; i++) {
            table.columns.add(column(pick(wider.keySet()), oneIn(4)));
        }
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            table.columns.add(column(pick(server.values().types()), false));
        }
    }

    List<String> snapshot() {
        return IntStream.range(0, random.nextInt(8))
                .mapToObj(row -> insert(this::value))
                .toList();
    }

    Round next() {
        var round = new Round(new ArrayList<>(), new ArrayList<>());
        if (!targetFirst) {
            changeRows(round.inSource());
        }
        if (!oneIn(3)) {
            changeColumn().ifPresent(clause -> {
                round.inSource().add("ALTER TABLE " + table.qualified() + " " + clause + ";");
                if (targetFirst) {
                    round.inTarget().add("ALTER TABLE " + server.name(route.target(), table) + " " + clause + ";");
                }
                // A sink learns of the change only from the next row.
                round.inSource()
                        .add(insert(column -> isSimple(column) ? column.type().ordinary() : "NULL"));
            });
        }
        changeRows(round.inSource());
        return round;
    }

    private void changeRows(List<String> script) {
        for (int i = random.nextInt(2, 6); i > 0; i--) {
            script.add(keys.isEmpty() ? insert(this::value) : oneIn(30) ? truncate() : changeRow(pick(keys)));
        }
    }

    private String changeRow(String key) {
        return switch (random.nextInt(7)) {
            case 0 -> {
                keys.remove(key);
                yield table.delete(key);
            }
            case 1 -> {
                String moved = newKey();
                keys.remove(key);
                yield table.update(key, table.keyValues(moved));
            }
            case 2, 3, 4 -> {
                // MySQL logs no update that changes nothing, and one of the first two always changes the row.
                Table.Column column = pick(table.columns);
                String other = column.required() ? column.type().values().get(1) : "NULL";
                written(key);
                yield Stream.of(other, column.type().ordinary(), value(column))
                        .map(value -> table.update(key, Map.of(column.name(), value)))
                        .collect(joining(" "));
            }
            default -> insert(this::value);
        };
    }

    private String truncate() {
        table.truncated.addAll(keys);
        keys.clear();
        return "TRUNCATE " + table.qualified() + ";";
    }

    private Optional<String> changeColumn() {
        // JSON has a number for a timestamp, so only the user can give such a column its type.
        Predicate<HardType> addable =
                type -> targetFirst || route != Route.JSON || !type.sql().startsWith(server.timestamp());
        List<Table.Column> narrow = table.columns.stream()
                .filter(column -> wider.containsKey(column.type()))
                .toList();
        HardType added = pick(wider.keySet().stream().filter(addable).toList());
        return switch (random.nextInt(5)) {
            case 0 -> Optional.of("ADD " + add(added, false).definition());
            case 1 -> Optional.of("ADD " + add(added, false).definition() + " DEFAULT " + added.ordinary());
            case 2 -> Optional.of(drop(pick(table.columns)));
            case 3 ->
                Optional.of(pick(narrow))
                        // What Sluice has said about a new column would not apply to another name.
                        .filter(column -> addable.test(column.type()) && !table.unwritten.containsKey(column.name()))
                        .map(this::rename);
            default -> Optional.of(widen(pick(narrow)));
        };
    }

    private Table.Column add(HardType type, boolean required) {
        Table.Column column = column(type, required);
        table.columns.add(column);
        table.unwritten.put(column.name(), new HashSet<>(keys));
        return column;
    }

    private String drop(Table.Column column) {
        table.columns.remove(column);
        return "DROP COLUMN " + column.name();
    }

    private String rename(Table.Column column) {
        table.columns.remove(column);
        return "RENAME COLUMN " + column.name() + " TO "
                + add(column.type(), column.required()).name();
    }

    private String widen(Table.Column column) {
        var widened = new Table.Column(column.name(), wider.get(column.type()), column.required());
        table.columns.set(table.columns.indexOf(column), widened);
        return server.retype(widened);
    }

    private String insert(Function<Table.Column, String> values) {
        var row = new LinkedHashMap<String, String>();
        table.columns.forEach(column -> row.put(column.name(), values.apply(column)));
        return table.insert(newKey(), row);
    }

    /** There are few keys, so those of deleted rows come back, and composite keys share their parts. */
    private String newKey() {
        String key = pick(IntStream.range(0, IDS)
                .mapToObj(id -> table.tag.isPresent() ? id / 5 + "/" + id % 5 : Integer.toString(id))
                .filter(free -> !keys.contains(free))
                .toList());
        keys.add(key);
        written(key);
        return key;
    }

    private void written(String key) {
        table.truncated.remove(key);
        table.unwritten.values().forEach(rows -> rows.remove(key));
    }

    private String value(Table.Column column) {
        HardType type = column.type();
        return switch (random.nextInt(6)) {
            case 0 -> column.required() ? type.ordinary() : "NULL";
            case 1 -> type.large().orElse(type.ordinary());
            case 2 -> type.ordinary();
            default -> pick(type.values());
        };
    }

    private boolean isSimple(Table.Column column) {
        return wider.containsKey(column.type()) || wider.containsValue(column.type());
    }

    private Table.Column column(HardType type, boolean required) {
        return new Table.Column(type.name() + "_" + ++names, type, required);
    }

    private static HardType type(String sql, String... values) {
        return new HardType(sql, List.of(values), Optional.empty());
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T pick(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }
}
