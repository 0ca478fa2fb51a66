/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.postgres;

import io.sluice.sql.Limits;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.syntax.Syntax;
import io.sluice.sql.type.Field;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws expressions from {@code forms.txt}. Each leaf is a column of its own, so that PostgreSQL folds no constants. */
final class Expressions {
    private static final Pattern OPERAND = Pattern.compile("\\$([A-Za-z])");
    private static final Pattern PLACE = Pattern.compile("\\$([1-9])");
    private static final List<String> COMPARISONS = List.of("=", "<>", "<", "<=", ">", ">=");

    record Form(String type, String ours, String theirs) {}

    private record Text(String ours, String theirs) {}

    private record Leaf(Column column, String sample) {}

    private final List<Form> forms = forms();
    private final List<Leaf> leaves = new ArrayList<>();
    private final Random random;

    Expressions(Random random) throws IOException {
        this.random = random;
    }

    static List<Form> forms() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/postgres/forms.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" \\| "))
                .map(parts -> new Form(parts[0], parts[1], parts.length > 2 ? parts[2] : numbered(parts[1])))
                .toList();
    }

    private static String numbered(String ours) {
        int[] count = {0};
        return OPERAND.matcher(ours).replaceAll(operand -> "\\$" + ++count[0]);
    }

    Trial next() {
        leaves.clear();
        Text text = fill(forms.get(random.nextInt(forms.size())), random.nextInt(3));
        Outcome outcome = new Outcome();
        Operand compiled = compile(text.ours());
        Object[] row =
                leaves.stream().map(leaf -> leaf.column().value(leaf.sample())).toArray();
        outcome.type = compiled.type();
        outcome.value = compiled.evaluator().evaluate(new Evaluation(Limits.DEFAULT, outcome).start(row));
        String columns = IntStream.range(0, leaves.size())
                .mapToObj(i -> leaves.get(i).column().literal(leaves.get(i).sample()) + " AS c" + i)
                .collect(Collectors.joining(", "));
        return Trial.of(
                text.ours() + " of " + leaves.stream().map(Leaf::sample).toList(),
                outcome,
                "SELECT " + text.theirs() + " FROM (SELECT " + columns + " OFFSET 0) AS leaves");
    }

    private Operand compile(String ours) {
        List<Field> columns = IntStream.range(0, leaves.size())
                .mapToObj(i -> Field.of("C" + i, leaves.get(i).column().type))
                .toList();
        return new ExpressionCompiler(columns, Limits.DEFAULT, warning -> {})
                .column(Syntax.expression(ours, Limits.DEFAULT));
    }

    private Text fill(Form form, int depth) {
        String comparison = COMPARISONS.get(random.nextInt(COMPARISONS.size()));
        List<String> theirOperands = new ArrayList<>();
        String ours = OPERAND.matcher(form.ours().replace("$?", comparison)).replaceAll(letter -> {
            Text operand = operand(letter.group(1), depth);
            theirOperands.add(operand.theirs());
            return Matcher.quoteReplacement(operand.ours());
        });
        String theirs = form.theirs().replace("$?", comparison);
        if (theirs.contains("$#")) {
            theirs = theirs.replace("$#", Integer.toString(compile(ours).type().scale()));
        }
        theirs = PLACE.matcher(theirs)
                .replaceAll(place -> Matcher.quoteReplacement(theirOperands.get(Integer.parseInt(place.group(1)) - 1)));
        return new Text("(" + ours + ")", "(" + theirs + ")");
    }

    private Text operand(String letter, int depth) {
        List<Form> ofType =
                forms.stream().filter(form -> form.type().equals(letter)).toList();
        if (depth > 0 && !ofType.isEmpty() && random.nextInt(4) > 0) {
            return fill(ofType.get(random.nextInt(ofType.size())), depth - 1);
        }
        Column column = Column.valueOf(letter.toUpperCase(Locale.ROOT));
        String name = "c" + leaves.size();
        leaves.add(new Leaf(column, column.draw(random)));
        return new Text(name, name);
    }
}
