/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.sql.api.process.SqlProcess;
import java.util.regex.Pattern;

/** Takes a signature such as {@code ROUND(x DOUBLE, [places INTEGER]) -> DOUBLE} apart, as ksqlDB's clients expect it. */
final class Signatures {
    private static final String ARROW = ") -> ";

    /** Types begin with a capital, so a comma inside a type does not match. */
    private static final Pattern NEXT_ARGUMENT = Pattern.compile(", (?=\\[?[a-z])");

    /** Square brackets, a default value and dots are no part of a name or type. */
    private static final Pattern MARKS = Pattern.compile("[\\[\\]]| = .*|(, )?\\.\\.\\.");

    private Signatures() {}

    static ObjectNode parts(String signature) {
        int end = signature.lastIndexOf(ARROW);
        ObjectNode parts =
                SqlProcess.JSON.createObjectNode().put("returnType", signature.substring(end + ARROW.length()));
        ArrayNode arguments = parts.putArray("arguments");
        for (String argument : NEXT_ARGUMENT.split(signature.substring(signature.indexOf('(') + 1, end), -1)) {
            String[] words = MARKS.matcher(argument.replace("DISTINCT ", ""))
                    .replaceAll("")
                    .split(" ", 2);
            if (words.length == 2) {
                arguments
                        .addObject()
                        .put("name", words[0])
                        .put("type", words[1])
                        .put("description", "")
                        .put("isVariadic", argument.contains("..."));
            }
        }
        return parts;
    }
}
