/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import io.sluice.settings.InvalidConfigException;
import io.sluice.settings.ListenerSettings;
import io.sluice.settings.SavedText;
import io.sluice.settings.SavedText.Comments;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.Variables;
import io.sluice.settings.value.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads {@code sluice.security.bootstrap.file}, the users of a cluster that has never had any. Each line is an argument
 * of Kafka's {@code kafka-storage --add-scram}. Values may be quoted and may contain {@link Variables}.
 *
 * <pre>
 *   # comment
 *   SCRAM-SHA-256=[name=admin,password=secret,iterations=8192]
 *   SCRAM-SHA-512=[name=admin,salt="base64",saltedpassword="base64"]
 * </pre>
 */
public final class FirstUsers {
    private static final Logger LOG = LoggerFactory.getLogger(FirstUsers.class);
    private static final Pattern LINE = Pattern.compile("(SCRAM-SHA-(?:256|512))=\\[(.*)]");
    private static final Pattern FIELD =
            Pattern.compile("\\G\\s*(name|password|iterations|salt|saltedpassword)=(?:\"([^\"]*)\"|([^,]*))(?:,|$)");

    private FirstUsers() {}

    /**
     * The users in the configured file; none if there is no such setting.
     *
     * @throws InvalidConfigException if the file is unreadable or invalid; the message never quotes a line
     */
    public static Users read(SecuritySettings settings) {
        return settings.bootstrapFile()
                .map(FirstUsers::read)
                .or(() -> settings.bootstrapUsers()
                        .map(users -> parse(
                                "sluice.security.bootstrap.users",
                                users.text().lines().toList())))
                .orElse(Users.EMPTY);
    }

    private static Users read(Path file) {
        return parse(file.toString(), text(file).lines().toList());
    }

    /** For a cluster that exists. It has probably used the file, which may have been deleted since. */
    public static Users readAgain(SecuritySettings settings) {
        try {
            Users users = read(settings);
            settings.bootstrapFile().ifPresent(file -> LOG.info("{} applies only if no user has ever existed", file));
            return users;
        } catch (InvalidConfigException unusable) {
            LOG.info("ignoring {}", unusable.getMessage());
            return Users.EMPTY;
        }
    }

    /** Why the configured users can't be created, if there is a reason. */
    public static Optional<String> problem(SecuritySettings settings) {
        try {
            Users unused = read(settings);
            return Optional.empty();
        } catch (InvalidConfigException unusable) {
            return Optional.of(unusable.getMessage());
        }
    }

    /** Warns of each listener that asks for a login and can accept none, unless the findings have named it. */
    public static void warnIfMissing(SecuritySettings settings, Users stored) {
        if (settings.lacksFirstUsers() && stored.isUnused()) {
            return;
        }
        for (ListenerSettings listener : settings.kafkaListeners()) {
            if (stored.names().isEmpty()
                    && listener.protocol().isSasl()
                    && settings.passwords(listener.name()).isEmpty()
                    && settings.tokens(listener.name()).isEmpty()) {
                LOG.warn(
                        "nobody can log in to the listener {}, because the cluster has no users: {}",
                        listener.name(),
                        stored.isUnused()
                                ? problem(settings).map(reason -> reason + "; ").orElse("")
                                        + "give every voter a valid sluice.security.bootstrap.file, and restart them"
                                : "they were deleted; see \"A lost password\" in docs/guides/security.md");
            }
        }
    }

    private static String text(Path file) {
        String place = "sluice.security.bootstrap.file=" + file;
        try {
            return SavedText.of(Files.readAllBytes(file)).text(Comments.HASH_LINES);
        } catch (IOException unreadable) {
            throw new InvalidConfigException(
                    place + ": can't be read; check that the file exists and that the broker may read it");
        } catch (IllegalArgumentException malformed) {
            throw new InvalidConfigException(place + ": " + malformed.getMessage());
        }
    }

    static Users parse(String file, List<String> lines) {
        Map<String, List<ScramCredential>> users = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).strip();
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            String place = file + ", line " + (i + 1);
            Matcher line = LINE.matcher(text);
            expect(line.matches(), place, "must be like SCRAM-SHA-256=[name=NAME,password=PASSWORD]");
            ScramMechanism mechanism = ScramMechanism.named(line.group(1)).orElseThrow();
            Map<String, String> fields = fields(place, line.group(2));
            List<ScramCredential> credentials = users.computeIfAbsent(fields.get("name"), name -> new ArrayList<>());
            expect(
                    credentials.stream().noneMatch(one -> one.mechanism() == mechanism),
                    place,
                    "repeats the user and mechanism of an earlier line");
            credentials.add(credential(place, mechanism, fields));
        }
        return Users.EMPTY.with(users);
    }

    private static Map<String, String> fields(String place, String text) {
        Map<String, String> fields = new HashMap<>();
        Matcher field = FIELD.matcher(text);
        for (int end = 0; end < text.length(); end = field.end()) {
            expect(
                    field.find(),
                    place,
                    "the fields are name, password, iterations, salt and saltedpassword; quote a value that contains a comma");
            String value = Variables.resolve(place, field.group(2) != null ? field.group(2) : field.group(3));
            expect(
                    !value.isEmpty() && fields.put(field.group(1), value) == null,
                    place,
                    field.group(1) + " is empty or appears twice");
        }
        expect(fields.containsKey("name"), place, "name is missing");
        return fields;
    }

    private static ScramCredential credential(String place, ScramMechanism mechanism, Map<String, String> fields) {
        String number = fields.getOrDefault("iterations", String.valueOf(ScramCredential.ITERATIONS_MIN));
        int iterations = number.matches("\\d{1,9}") ? Integer.parseInt(number) : 0;
        expect(
                iterations >= ScramCredential.ITERATIONS_MIN && iterations <= ScramCredential.ITERATIONS_MAX,
                place,
                "iterations must be from " + ScramCredential.ITERATIONS_MIN + " to " + ScramCredential.ITERATIONS_MAX);
        Optional<Secret> salt = base64(place, fields, "salt");
        Optional<Secret> salted = base64(place, fields, "saltedpassword");
        if (fields.containsKey("password") && salted.isEmpty()) {
            Secret password = Secret.of(fields.get("password"));
            return salt.isPresent()
                    ? ScramCredential.ofPassword(mechanism, iterations, salt.get(), password)
                    : ScramCredential.ofPassword(mechanism, iterations, password);
        }
        expect(
                !fields.containsKey("password") && salt.isPresent() && salted.isPresent(),
                place,
                "needs either password, or salt and saltedpassword");
        expect(
                salted.get().bytes().length == mechanism.keyBytes(),
                place,
                "saltedpassword must have " + mechanism.keyBytes() + " bytes");
        return ScramCredential.ofSaltedPassword(mechanism, iterations, salt.get(), salted.get());
    }

    private static Optional<Secret> base64(String place, Map<String, String> fields, String name) {
        try {
            return Optional.ofNullable(fields.get(name))
                    .map(text -> Secret.of(Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException malformed) {
            throw new InvalidConfigException(place + ": " + name + " must be Base64");
        }
    }

    private static void expect(boolean condition, String place, String problem) {
        if (!condition) {
            throw new InvalidConfigException(place + ": " + problem);
        }
    }
}
