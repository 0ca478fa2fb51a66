/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Replaces references to values that are kept outside a configuration, as Kafka's config providers do. Use it only for
 * the operator's own settings: in a value from a client, it would let that client read the broker's files.
 *
 * <pre>
 *   ${env:NAME}        an environment variable
 *   ${file:PATH:KEY}   a value in a properties file
 *   ${file:PATH}       a whole file, without the final line break
 *   ${dir:PATH:FILE}   the same for a file in a folder
 * </pre>
 *
 * The names {@code env} and {@code file} always work. {@code config.providers} declares others.
 */
public final class Variables {
    private static final String PROVIDERS = "config.providers";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^:{}]+):([^}]+)}");

    private enum Provider {
        ENV,
        FILE,
        DIRECTORY,
        UNSUPPORTED
    }

    private final Map<String, Provider> providers = new HashMap<>(Map.of("env", Provider.ENV, "file", Provider.FILE));
    private final Consumer<String> warnings;

    private Variables(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /**
     * Replaces all references in a text.
     *
     * @param place where the text is written, for error messages
     * @throws InvalidConfigException if a reference has no value
     */
    public static String resolve(String place, String text) {
        return new Variables(warning -> LoggerFactory.getLogger(Variables.class).warn("{}", warning))
                .replace(place, text, UnaryOperator.identity());
    }

    /** Replaces the references in all settings that have an effect. */
    static void resolve(WrittenSettings written) {
        Variables variables = new Variables(written.findings()::warn);
        written.list(PROVIDERS).forEach(name -> variables.declare(name, written));
        written.values().forEach((key, text) -> {
            boolean acts = ConfigCatalog.BROKER
                    .find(key)
                    .map(known -> known.effect() != Effect.NONE)
                    .orElseGet(() -> FormerKeys.isAddress(key));
            if (acts && REFERENCE.matcher(text).find()) {
                variables.resolveSetting(key, text, written);
            }
        });
    }

    private void declare(String name, WrittenSettings written) {
        String key = PROVIDERS + "." + name + ".class";
        String type = written.take(key);
        Provider provider = switch (type.replace("org.apache.kafka.common.config.provider.", "")) {
            case "" -> providers.getOrDefault(name, Provider.UNSUPPORTED);
            case "EnvVarConfigProvider" -> Provider.ENV;
            case "FileConfigProvider" -> Provider.FILE;
            case "DirectoryConfigProvider" -> Provider.DIRECTORY;
            default -> Provider.UNSUPPORTED;
        };
        providers.put(name, provider);
        if (provider == Provider.UNSUPPORTED) {
            warnings.accept(key + ": without effect in Sluice, which loads no classes");
        }
        for (String parameter : written.values().keySet()) {
            if (parameter.startsWith(PROVIDERS + "." + name + ".param.")) {
                written.take(parameter);
                warnings.accept(parameter + ": without effect in Sluice, which never resolves references of clients");
            }
        }
    }

    private void resolveSetting(String key, String text, WrittenSettings written) {
        boolean quoted =
                key.endsWith(ListenerSettings.JAAS) && !REFERENCE.matcher(text).matches();
        try {
            String value = replace(key, text, quoted ? JaasText::escape : UnaryOperator.identity());
            written.put(key, value);
            if (!value.isBlank()) {
                written.findings().conceal(key, value.trim(), text);
            }
        } catch (InvalidConfigException unresolved) {
            written.findings().refuse(unresolved.getMessage());
            written.take(key);
        }
    }

    private String replace(String place, String text, UnaryOperator<String> escape) {
        return REFERENCE.matcher(text).replaceAll(found -> {
            Provider provider = providers.get(found.group(1));
            if (provider == null) {
                // It may be part of a password, so it is not quoted.
                warnings.accept(place + ": ${...} stays as it is written, because " + PROVIDERS + " lacks its name");
                return Matcher.quoteReplacement(found.group());
            }
            String where = place + ": " + found.group();
            String value = lookUp(provider, where, found.group(2));
            if (value == null) {
                throw new InvalidConfigException(where + " is not set");
            }
            return Matcher.quoteReplacement(escape.apply(value));
        });
    }

    private String lookUp(Provider provider, String where, String reference) {
        int colon = reference.lastIndexOf(':');
        String path = colon < 0 ? reference : reference.substring(0, colon);
        String key = colon < 0 ? null : reference.substring(colon + 1);
        return switch (provider) {
            case ENV -> System.getenv(reference);
            case FILE -> read(where, path, key);
            case DIRECTORY -> read(where, key == null ? path : path + "/" + key, null);
            case UNSUPPORTED ->
                throw new InvalidConfigException(
                        where + " needs Kafka's EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider");
        };
    }

    /** @param key null for the whole file */
    private String read(String where, String file, String key) {
        try {
            SavedText saved = SavedText.of(Files.readAllBytes(Path.of(file)));
            return key == null
                    ? saved.text().replaceFirst("\\R\\z", "")
                    : saved.properties().get(key);
        } catch (IOException unreadable) {
            throw new InvalidConfigException(
                    where + " can't be read: check that the file exists and that the broker may read it");
        } catch (IllegalArgumentException malformed) {
            throw new InvalidConfigException(where + " can't be read: " + malformed.getMessage());
        }
    }
}
