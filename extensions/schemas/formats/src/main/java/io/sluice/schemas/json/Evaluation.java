/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.path.NodePath;
import io.sluice.schemas.LimitException;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.util.List;
import java.util.Locale;

/** The validation of one value, within the limits. Each branch ends at its first error. */
final class Evaluation extends ExecutionContext {
    /** References and combinations nest schemas without entering the value. */
    private static final int SCHEMAS_PER_LEVEL = 8;

    private static final ExecutionConfig CONFIG =
            ExecutionConfig.builder().locale(Locale.ENGLISH).build();

    final Steps steps;
    private final long nestingMax;

    Evaluation(SchemaLimits limits) {
        super(CONFIG);
        steps = new Steps(limits);
        nestingMax = (long) limits.depth() * SCHEMAS_PER_LEVEL;
    }

    void run(Schema schema, JsonNode value) {
        try {
            schema.validate(this, value);
        } catch (StackOverflowError limitAboveStack) {
            throw tooDeep();
        }
        if (hasFailed()) {
            var error = getErrors().get(0);
            throw new SchemaException(Values.brief(path(error.getInstanceLocation())) + ": " + error.getMessage());
        }
    }

    private static String path(NodePath at) {
        if (at.getParent() == null) {
            return "$";
        }
        Object last = at.getElement(-1);
        return path(at.getParent()) + (last instanceof String ? "." + Values.brief(last) : "[" + last + "]");
    }

    void apply(Check check, JsonNode value, NodePath at) {
        if (hasFailed()) {
            return;
        } else if (getEvaluationSchema().size() > nestingMax) {
            throw tooDeep();
        }
        steps.take(value.isBigDecimal() || value.isBigInteger() ? 1 + digits(value) * digits(value) / 1024 : 1);
        check.apply(this, value, at);
        if (hasFailed()) {
            searchAnnotations(at, 0);
        }
    }

    private static long digits(JsonNode number) {
        return number.decimalValue().precision();
    }

    /** For the keywords "unevaluated", the library notes what was evaluated. It searches these notes at each error. */
    void searchAnnotations(NodePath at, int members) {
        if (keepsAnnotations()) {
            long count = getAnnotations().asMap().getOrDefault(at, List.of()).size();
            steps.take(count * (getEvaluationSchema().size() + members) / 8);
        }
    }

    boolean keepsAnnotations() {
        return isUnevaluatedPropertiesPresent() || isUnevaluatedItemsPresent();
    }

    boolean hasFailed() {
        return !getErrors().isEmpty();
    }

    void fail(NodePath at, String message) {
        addError(com.networknt.schema.Error.builder()
                .instanceLocation(at)
                .messageSupplier(() -> message)
                .build());
    }

    @Override
    public void addError(com.networknt.schema.Error error) {
        if (!hasFailed()) {
            super.addError(error);
        }
    }

    private static LimitException tooDeep() {
        return new LimitException("The references of its schema nest too deeply, or without end", SchemaLimits.DEPTH);
    }
}
