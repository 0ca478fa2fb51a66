/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.registry.Registry;
import io.sluice.registry.store.NodeSchemas;
import io.sluice.registry.store.RegistryLimits;
import io.sluice.registry.store.Version;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.SubjectConfig;
import io.sluice.schemas.Json;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The schema in a request: parsed, and compared with the versions of its subject. */
final class Candidate {
    private static final int PROBLEMS_MAX = 20;

    private final NodeSchemas schemas;
    private final SubjectConfig config;
    private final ParsedSchema parsed;
    private final SchemaSource source;
    private final ObjectNode others = Json.MAPPER.createObjectNode();
    private final boolean hasLostItsForm;
    private final Runnable strictCheck;

    Candidate(Call call, ObjectNode body, Registry registry) {
        this.schemas = registry.schemas();
        this.config = call.image.config(call.subject());
        SchemaLimits limits = registry.limits().ofSchemas();
        SchemaSource given = SchemaSource.of(body);
        if (body.hasNonNull("metadata")) {
            limits.requireDepth(Json.depth(body.get("metadata")));
            registry.limits()
                    .require(
                            RegistryLimits.METADATA_BYTES,
                            body.get("metadata").toString().getBytes(UTF_8).length,
                            RegistryError.TOO_LARGE,
                            "The metadata has more than %s bytes");
            others.set("metadata", body.get("metadata"));
        }
        call.requireSize(given.text().getBytes(UTF_8).length
                + given.references().stream()
                        .mapToLong(reference -> reference.name().length())
                        .sum());
        limits.requireReferences(given.references().size());
        List<Reference> references = given.references().stream()
                .map(reference -> pinned(call, reference))
                .toList();
        Function<Reference, SchemaSource> resolver =
                reference -> call.image.resolve(reference).source();
        this.parsed = given.parse(resolver, limits, false);

        boolean normalizes = call.flag("normalize") || config.normalizes();
        boolean isProtobuf = given.type() == SchemaType.PROTOBUF;
        this.hasLostItsForm = normalizes || (isProtobuf && given.text().chars().noneMatch(c -> c == ';' || c == '{'));
        // Registries print Protobuf differently, and the GUID of an imported schema depends on its text.
        boolean keepsText =
                isProtobuf && !hasLostItsForm && call.image.mode(call.subject()).equals("IMPORT");
        this.source = normalizes
                ? new SchemaSource(
                        given.type(),
                        parsed.normalized(),
                        given.type() == SchemaType.AVRO ? references : sorted(references))
                : new SchemaSource(given.type(), keepsText ? given.text() : parsed.text(), references);
        // Printing can change the depth, and what is stored must be usable.
        this.strictCheck = () -> source.parse(resolver, limits, true);
        if (!UTF_8.newEncoder().canEncode(source.text() + others + references)) {
            throw new SchemaException("It has half of a surrogate pair, which is not a character");
        }
    }

    private static Reference pinned(Call call, Reference reference) {
        Version.Name name = new Version.Name(call.checked(reference.subject()), reference.version());
        call.rights.requireReadable(name);
        if (call.image.version(name).isEmpty()) {
            call.requireCurrent();
        }
        return new Reference(
                reference.name(),
                reference.subject(),
                call.image.resolve(reference).version());
    }

    private static List<Reference> sorted(List<Reference> references) {
        return references.stream()
                .distinct()
                .sorted(Comparator.comparing(Reference::name))
                .toList();
    }

    /** As it would be stored. */
    SchemaSource source() {
        return source;
    }

    ObjectNode others() {
        return others;
    }

    /** Stored schemas need not pass this, so neither does a request that only looks for one. */
    void requireValidAsNew() {
        strictCheck.run();
    }

    /**
     * The newest version with this schema.
     *
     * @param byNormalForm whether an equal normal form is enough if no text is equal
     */
    Optional<Version> among(List<Version> versions, boolean byNormalForm) {
        List<Version> alike = newestFirst(versions)
                .filter(version -> version.source().type() == source.type()
                        && sorted(version.source().references()).equals(sorted(source.references()))
                        && (version.metadata().equals(others.path("metadata")) || (byNormalForm && others.isEmpty())))
                .sorted(Comparator.comparing(version -> !version.metadata().equals(others.path("metadata"))))
                .toList();
        Optional<Version> equal = alike.stream()
                .filter(version -> version.source().text().equals(source.text()))
                .findFirst();
        if (byNormalForm || hasLostItsForm) {
            return equal.or(() -> withEqual(ParsedSchema::normalized, alike));
        }
        // Another registry may have printed the stored text.
        return source.type() == SchemaType.PROTOBUF ? equal.or(() -> withEqual(ParsedSchema::text, alike)) : equal;
    }

    private Optional<Version> withEqual(Function<ParsedSchema, String> form, List<Version> versions) {
        String wanted = form.apply(parsed);
        return versions.stream()
                .filter(version -> {
                    try {
                        return form.apply(schemas.parsed(version).parsed()).equals(wanted);
                    } catch (SchemaException invalid) {
                        return false;
                    }
                })
                .findFirst();
    }

    /** Why it may not follow these versions. It stops at the newest one that is incompatible. */
    List<String> problems(List<Version> versions) {
        List<String> all = newestFirst(versions)
                .limit(config.level().versions())
                .map(this::problemsWith)
                .filter(problems -> !problems.isEmpty())
                .findFirst()
                .orElse(List.of());
        return all.size() <= PROBLEMS_MAX
                ? all
                : Stream.concat(all.stream().limit(PROBLEMS_MAX), Stream.of("There are more problems."))
                        .toList();
    }

    private List<String> problemsWith(Version version) {
        String old = "version " + version.version();
        if (version.source().type() != source.type()) {
            return List.of("The new schema is " + source.type() + ", and " + old + " is "
                    + version.source().type() + ". Use another subject, or the level NONE.");
        }
        ParsedSchema earlier = schemas.parsed(version).parsed();
        List<String> problems = new ArrayList<>();
        if (config.level().newReadsOld()) {
            explain(
                    "With the new schema as the reader and " + old,
                    parsed.problemsReading(earlier, config.isLenient()),
                    problems);
        }
        if (config.level().oldReadsNew()) {
            explain(
                    "With " + old + " as the reader and the new schema",
                    earlier.problemsReading(parsed, config.isLenient()),
                    problems);
        }
        return problems;
    }

    private static void explain(String roles, List<String> found, List<String> problems) {
        found.forEach(
                problem -> problems.add(roles + " as the writer: " + problem + (problem.endsWith(".") ? "" : ".")));
    }

    private static Stream<Version> newestFirst(List<Version> versions) {
        return IntStream.rangeClosed(1, versions.size()).mapToObj(back -> versions.get(versions.size() - back));
    }
}
