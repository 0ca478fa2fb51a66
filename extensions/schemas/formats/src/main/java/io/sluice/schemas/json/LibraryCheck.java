/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import java.util.List;
import java.util.Map;

/** A keyword that networknt runs, with the steps for the loops inside it. */
final class LibraryCheck implements Check {
    /** An annotation stays in memory until the value is validated. */
    private static final int STEPS_PER_ANNOTATION = 4;

    private final String keyword;
    private final JsonNode argument;
    private final KeywordValidator validator;
    private final List<Regex> namePatterns;
    private final long fixedSteps;

    LibraryCheck(String keyword, Subschema schema, KeywordValidator validator, Map<String, Regex> patterns) {
        this.keyword = keyword;
        this.validator = validator;
        argument = schema.get(keyword);
        namePatterns = schema.get("patternProperties")
                .propertyStream()
                .map(entry -> patterns.get(entry.getKey()))
                .toList();
        fixedSteps = (argument.size()
                        + argument.valueStream()
                                .filter(JsonNode::isArray)
                                .mapToLong(JsonNode::size)
                                .sum())
                / 4;
    }

    @Override
    public void apply(Evaluation evaluation, JsonNode value, NodePath at) {
        Steps steps = evaluation.steps;
        steps.take(fixedSteps + (evaluation.keepsAnnotations() && value.isContainerNode() ? STEPS_PER_ANNOTATION : 0));
        switch (keyword) {
            case "minLength", "maxLength" ->
                steps.take(value.isTextual() ? value.asText().length() / 256 : 0);
            case "items", "contains" -> steps.take(value.size() / 4);
            case "propertyNames" -> value.fieldNames().forEachRemaining(name -> steps.take(4 + name.length() / 16));
            case "patternProperties", "additionalProperties" -> matchNames(value, steps);
            case "unevaluatedProperties", "unevaluatedItems" -> {
                steps.take(value.size());
                evaluation.searchAnnotations(at, value.size());
            }
            default -> {}
        }
        validator.validate(evaluation, value, value, at);
        if (evaluation.hasFailed()) {
            switch (keyword) {
                // Their errors print the schema.
                case "not", "contains" -> steps.read(argument.toString());
                case "anyOf", "oneOf" -> explainUnion(evaluation, at);
                default -> {}
            }
            evaluation.getErrors().subList(1, evaluation.getErrors().size()).clear();
        }
    }

    private void matchNames(JsonNode value, Steps steps) {
        if (value.isObject()) {
            steps.take(value.size());
            namePatterns.forEach(pattern -> value.fieldNames().forEachRemaining(name -> pattern.charge(name, steps)));
        }
    }

    /** If only one branch is for values of this type, as in an optional object, its error says the most. */
    private void explainUnion(Evaluation evaluation, NodePath at) {
        var errors = evaluation.getErrors();
        boolean several = keyword.equals("oneOf")
                && "oneOf.indexes".equals(errors.remove(0).getMessageKey());
        errors.removeIf(error -> "type".equals(error.getKeyword()) && at.equals(error.getInstanceLocation()));
        if (several || errors.size() != 1) {
            errors.clear();
            evaluation.fail(at, (several ? "fits more than one branch of " : "fits no branch of ") + keyword);
        }
    }
}
