/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;

/** Avro's names have only ASCII letters, digits and underscores, and do not begin with a digit. */
final class AvroNames {
    private static final Pattern FORBIDDEN = Pattern.compile("\\W");
    private static final Pattern TYPES =
            Pattern.compile("null|boolean|int|long|float|double|bytes|string|record|error|enum|array|map|fixed");

    private AvroNames() {}

    /** In the order of the fields. A valid name always stays. */
    static List<String> ofFields(Schema struct) {
        Set<String> taken = struct.fields().stream().map(Field::name).collect(Collectors.toCollection(HashSet::new));
        List<String> names = new ArrayList<>();
        for (Field field : struct.fields()) {
            String name = valid(field.name());
            names.add(name.equals(field.name()) ? name : claim(name, taken));
        }
        return names;
    }

    static String ofRecord(String name) {
        String valid = Stream.of(name.split("\\.", -1)).map(AvroNames::valid).collect(Collectors.joining("."));
        return TYPES.matcher(valid.substring(valid.lastIndexOf('.') + 1)).matches() ? valid + "_" : valid;
    }

    static String claim(String wanted, Set<String> taken) {
        String name = wanted;
        for (int number = 2; !taken.add(name); number++) {
            name = wanted + "_" + number;
        }
        return name;
    }

    /** Letters of other scripts keep their codes, or all names of one length would be the same. */
    private static String valid(String name) {
        String valid = FORBIDDEN.matcher(name).replaceAll(found -> {
            int code = found.group().codePointAt(0);
            return code < 128 ? "_" : "_u%04x".formatted(code);
        });
        return valid.isEmpty() || Character.isDigit(valid.charAt(0)) ? "_" + valid : valid;
    }
}
