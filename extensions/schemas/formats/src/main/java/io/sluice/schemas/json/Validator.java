/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.regex.RegularExpression;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;

/**
 * Validates values with networknt. The library sees no id and resolves no reference, so it has nothing to open. Each
 * keyword runs inside an {@link Evaluation}, which counts its work. Thread-safe.
 */
final class Validator {
    /** A compiled schema stays in memory. */
    private static final int STEPS_PER_SCHEMA = 10;

    private final Subschema root;
    private final SchemaLimits limits;
    private final Map<Subschema, Schema> compiled = new HashMap<>();
    private final IdentityHashMap<JsonNode, Subschema> origins = new IdentityHashMap<>();
    private final Map<String, Regex> patterns = new HashMap<>();
    private final Steps compiling;

    Validator(Subschema root, SchemaLimits limits) {
        this.root = root;
        this.limits = limits;
        compiling = new Steps(limits);
        root.all()
                .forEach(schema -> schema.get("patternProperties").fieldNames().forEachRemaining(this::regex));
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .regularExpressionFactory(this::namePattern)
                .build();
        Compilation compilation = new Compilation(SchemaRegistry.withDialect(
                Dialects.getDraft202012(), registry -> registry.schemaRegistryConfig(config)));
        root.all().forEach(schema -> compilation.newSchema(SchemaLocation.DOCUMENT, schema.source, null));
    }

    void validate(JsonNode value) {
        new Evaluation(limits).run(compiled.get(root), value);
    }

    /** The library passes no evaluation to a pattern, so {@link LibraryCheck} has taken these steps before. */
    private RegularExpression namePattern(String pattern) {
        Regex regex = regex(pattern);
        return name -> regex.isFoundIn(name, new Steps(limits));
    }

    private Regex regex(String pattern) {
        try {
            return patterns.computeIfAbsent(pattern, source -> Regex.compile(source, compiling));
        } catch (PatternSyntaxException e) {
            throw new SchemaException("The pattern " + Values.brief(pattern) + " cannot run (" + e.getDescription()
                    + "). Register a version without it");
        }
    }

    private Check reference(Subschema from, String keyword) {
        Subschema target = from.references.get(keyword);
        String anchor = Documents.fragment(from.get(keyword).asText());
        boolean dynamic = !keyword.equals("$ref")
                && target.resource != null
                && target.resource.dynamicAnchors().containsKey(anchor);
        return (evaluation, value, at) -> compiled.get(
                        dynamic ? outermost(anchor, evaluation).orElse(target) : target)
                .validate(evaluation, value, value, at);
    }

    private Optional<Subschema> outermost(String anchor, Evaluation evaluation) {
        for (Schema entered : evaluation.getEvaluationSchema()) {
            evaluation.steps.take(1);
            JsonNode found = origins.get(entered.getSchemaNode())
                    .resource
                    .dynamicAnchors()
                    .get(anchor);
            if (found != null) {
                return Optional.of(root.child(found));
            }
        }
        return Optional.empty();
    }

    /** The library calls this for each schema and keyword that it meets. */
    private final class Compilation extends SchemaContext {
        Compilation(SchemaRegistry registry) {
            super(Dialects.getDraft202012(), registry);
        }

        @Override
        public Schema newSchema(SchemaLocation location, JsonNode source, Schema parent) {
            Subschema schema = root.child(source);
            if (!compiled.containsKey(schema)) {
                JsonNode node = source.isBoolean() ? source : forLibrary(schema.keywords);
                origins.put(node, schema);
                compiling.take(STEPS_PER_SCHEMA);
                // The library tells the schemas of patternProperties apart by the last name in their locations.
                compiled.put(schema, super.newSchema(location.append(origins.size()), node, parent));
            }
            return compiled.get(schema);
        }

        @Override
        public KeywordValidator newValidator(
                SchemaLocation location, String keyword, JsonNode argument, Schema parent) {
            Subschema schema = origins.get(parent.getSchemaNode());
            Check check = switch (keyword) {
                // These are read by their neighbours, or mean nothing.
                case "true", "then", "else", "minContains", "maxContains", "additionalItems" ->
                    (evaluation, value, at) -> {};
                case "false" -> (evaluation, value, at) -> evaluation.fail(at, "no value is allowed here");
                case "$ref", "$recursiveRef", "$dynamicRef" -> reference(schema, keyword);
                case "enum" -> ValueChecks.among(argument, compiling);
                case "const" -> ValueChecks.among(List.of(argument), compiling);
                case "uniqueItems" -> ValueChecks.unique(argument.booleanValue());
                case "pattern" -> ValueChecks.pattern(regex(argument.asText()), argument);
                case "multipleOf" -> ValueChecks.multipleOf(argument);
                case "minimum" -> ValueChecks.bound("at least", argument, order -> order >= 0);
                case "maximum" -> ValueChecks.bound("at most", argument, order -> order <= 0);
                case "exclusiveMinimum" -> ValueChecks.bound("above", argument, order -> order > 0);
                case "exclusiveMaximum" -> ValueChecks.bound("below", argument, order -> order < 0);
                default -> new LibraryCheck(keyword, schema, library(location, keyword, argument, parent), patterns);
            };
            return new AbstractKeywordValidator(keyword, argument, location) {
                @Override
                public void validate(ExecutionContext context, JsonNode value, JsonNode document, NodePath at) {
                    ((Evaluation) context).apply(check, value, at);
                }
            };
        }

        /** The inherited method would log and wrap the refusal of a nested schema. */
        private KeywordValidator library(SchemaLocation location, String keyword, JsonNode argument, Schema parent) {
            try {
                return getDialect().getKeywords().get(keyword).newValidator(location, argument, parent, this);
            } catch (SchemaException e) {
                throw e;
            } catch (Exception e) {
                throw new SchemaException("The keyword " + keyword + " cannot be compiled: " + e.getMessage());
            }
        }
    }

    /** The library would refuse an empty tuple, and let a count such as 4294967295 overflow. */
    private static JsonNode forLibrary(ObjectNode keywords) {
        if (keywords.path("prefixItems").isEmpty()) {
            keywords.remove("prefixItems");
        }
        for (Map.Entry<String, JsonNode> keyword : keywords.properties()) {
            if (Keyword.named(keyword.getKey()).syntax() == Syntax.COUNT) {
                JsonNode count = keyword.getValue();
                keyword.setValue(IntNode.valueOf(count.canConvertToInt() ? count.intValue() : Integer.MAX_VALUE));
            }
        }
        return keywords;
    }
}
