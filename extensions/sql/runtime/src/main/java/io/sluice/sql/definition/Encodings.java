/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Settings;
import io.sluice.sql.Settings.Setting;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Format;
import io.sluice.sql.source.Source;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Chooses the encodings of a key and a value: from {@code WITH}, else from the query's first source, else from the settings. */
record Encodings(With with, Settings settings, Optional<Source> inherited) {
    Encoding key(int columns) {
        Optional<Encoding> before =
                inherited.map(Source::key).filter(key -> key.format() != Format.NONE || columns == 0);
        Format format = with.format("KEY")
                .or(() -> before.map(Encoding::format))
                .or(() -> standard(Setting.KEY_FORMAT))
                .orElse(Format.KAFKA);
        return new Encoding(format, columns == 1 && format.canUnwrap(), options("KEY", format, before));
    }

    Encoding value(int columns) {
        Optional<Encoding> before = inherited.map(Source::value);
        Format format = with.format("VALUE")
                .or(() -> before.map(Encoding::format))
                .or(() -> standard(Setting.VALUE_FORMAT))
                .orElseThrow(() -> new SqlException("WITH needs a VALUE_FORMAT, as in VALUE_FORMAT = 'JSON'"));
        Optional<Boolean> wraps = with.wrapsSingleValue();
        if (wraps.isPresent() && columns != 1) {
            throw new SqlException("WRAP_SINGLE_VALUE needs exactly one value column, but there are " + columns);
        } else if (wraps.isPresent() && !(wraps.get() ? format.canWrap() : format.canUnwrap())) {
            throw new SqlException("The format " + format + " does not allow WRAP_SINGLE_VALUE = " + wraps.get());
        }
        boolean wanted = wraps.or(() -> settings.get(Setting.WRAP_SINGLE_VALUES).map(Boolean::valueOf))
                .orElse(true);
        Map<String, String> options = options("VALUE", format, before);
        if (inherited.isPresent() && !format.canUnwrap() && !options.containsKey(Encoding.SCHEMA_ID)) {
            // A plain field of Protobuf would turn the null of a query into 0.
            options.putIfAbsent(Encoding.NULLABLE_REPRESENTATION, "OPTIONAL");
        }
        return new Encoding(format, columns == 1 && format.canUnwrap() && !(wanted && format.canWrap()), options);
    }

    private Optional<Format> standard(Setting setting) {
        return settings.get(setting).map(name -> Format.valueOf(name.toUpperCase(Locale.ROOT)));
    }

    /** A schema's id and name belong to one topic, so a sink does not inherit them. */
    private Map<String, String> options(String side, Format format, Optional<Encoding> before) {
        Map<String, String> options = new HashMap<>(before.filter(encoding -> encoding.format() == format)
                .map(Encoding::options)
                .orElse(Map.of()));
        options.keySet().removeAll(Set.of(Encoding.SCHEMA_ID, Encoding.SCHEMA_FULL_NAME));
        options.putAll(with.options(side));
        return options;
    }
}
