/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A pattern of ECMAScript, translated into Java's syntax, in which many of the same signs mean something else. */
final class JavaPattern {
    private static final String SPACE = "\\t-\\r\\p{Z}\\x{feff}";
    private static final Pattern IN_CLASS = Pattern.compile("(?s)\\\\(?:[pPx]\\{\\w+}|c[a-zA-Z]|0[0-7]{0,2}|.)|.");
    private static final Pattern OUTSIDE = Pattern.compile("\\\\(?<reference>[1-9]\\d*|k<[\\w$]+>)"
            + "|\\(\\?(?:<(?<name>[\\w$]+)>|<?[=!]|[:>]|-?i[:)])?|\\{\\d+(?:,\\d*)?}|" + IN_CLASS.pattern());
    private static final Pattern REFERENCE = Pattern.compile("\\\\[1-9k]");

    private final String source;
    private final Matcher token;
    private final boolean captures;
    private final StringBuilder translated = new StringBuilder();

    /** A group that captures nothing has the number 0. */
    private final Deque<Integer> open = new ArrayDeque<>();

    private final Map<String, Integer> groupsByReference = new HashMap<>();
    private final Set<String> references = new HashSet<>();
    private int groups;
    private int largestClass;

    /** @throws PatternSyntaxException if it has no translation */
    JavaPattern(String source) {
        this.source = source;
        captures = REFERENCE.matcher(source).find();
        token = OUTSIDE.matcher(UnicodeEscapes.normalize(source));
        while (token.find()) {
            translated.append(next());
        }
        if (!groupsByReference.keySet().containsAll(references)) {
            throw invalid("it refers to a group that it does not have");
        }
    }

    String text() {
        return translated.toString();
    }

    /** The number of members in the largest character class. */
    int largestClass() {
        return largestClass;
    }

    private String next() {
        String text = token.group();
        if (token.group("reference") != null) {
            return reference(token.group("reference"));
        } else if (text.startsWith("(")) {
            return openGroup(text, token.group("name"));
        }
        return switch (text) {
            case ")" -> closeGroup();
            case "[" -> characterClass();
            case "{" -> "\\{";
            case "$" -> "\\z";
            case "." -> "[^\\n\\r\\x{2028}\\x{2029}]";
            case "\\b" -> "(?:(?<=\\w)(?!\\w)|(?<!\\w)(?=\\w))";
            case "\\B" -> "(?:(?<=\\w)(?=\\w)|(?<!\\w)(?!\\w))";
            default -> character(text);
        };
    }

    private String openGroup(String text, String name) {
        if (text.equals("(?")) {
            throw invalid("it has an unknown kind of group, or a flag other than i");
        } else if (name == null && !text.equals("(")) {
            if (!text.endsWith(")")) {
                open.push(0);
            }
            return text.replace("i", "iu");
        } else if (!captures) {
            open.push(0);
            return "(?:";
        }
        open.push(++groups);
        groupsByReference.put(Integer.toString(groups), groups);
        if (name != null) {
            groupsByReference.put("k<" + name + ">", groups);
        }
        return "(?:(?<text" + groups + ">";
    }

    private String closeGroup() {
        if (open.isEmpty()) {
            throw invalid("missing opening (");
        }
        int group = open.pop();
        return group == 0 ? ")" : ")(?<set" + group + ">))";
    }

    /** A reference to a group that is not set matches the empty text, where Java's would fail. */
    private String reference(String written) {
        references.add(written);
        Integer group = groupsByReference.get(written);
        return group == null || open.contains(group) ? "(?:)" : "(?:\\k<text" + group + ">|(?!\\k<set" + group + ">))";
    }

    private String characterClass() {
        StringBuilder members = new StringBuilder();
        token.usePattern(IN_CLASS);
        for (int count = 0; token.find(); count++) {
            String text = token.group();
            if (text.equals("]")) {
                token.usePattern(OUTSIDE);
                largestClass = Math.max(largestClass, count);
                return switch (members.toString()) {
                    case "" -> "[^\\s\\S]";
                    case "^" -> "[\\s\\S]";
                    default -> "[" + members + "]";
                };
            } else if (text.matches("\\\\[dDsSwWpP].*") && endsWithHyphen(members)) {
                // A class cannot end a range, so the hyphen stands for itself.
                members.insert(members.length() - 1, '\\');
            }
            members.append(text.equals("[") || text.equals("&") ? "\\" + text : character(text));
        }
        throw invalid("missing closing ]");
    }

    private static boolean endsWithHyphen(StringBuilder members) {
        return !members.isEmpty() && members.charAt(members.length() - 1) == '-';
    }

    private String character(String text) {
        if (text.startsWith("\\p{") || text.startsWith("\\P{")) {
            return text.substring(0, 3) + property(text.substring(3, text.length() - 1)) + "}";
        } else if (text.startsWith("\\c") && text.length() == 3) {
            return "\\x{" + Integer.toHexString(text.charAt(2) % 32) + "}";
        } else if (text.startsWith("\\0")) {
            return "\\x{" + Integer.toHexString(Integer.parseInt(text.substring(1), 8)) + "}";
        }
        return switch (text) {
            case "\\s" -> "[" + SPACE + "]";
            case "\\S" -> "[^" + SPACE + "]";
            case "\\b" -> "\\x08";
            case "\\v" -> "\\x0b";
            case "\\-" -> "\\x2d";
            case "\\Q", "\\c", "\\" -> throw invalid(text + " is not part of JSON Schema");
            default -> text;
        };
    }

    private static String property(String name) {
        return switch (name) {
            case "Any" -> "all";
            case "ASCII_Hex_Digit", "AHex" -> "XDigit";
            default -> name.startsWith("Is") ? name : "Is" + name;
        };
    }

    private PatternSyntaxException invalid(String reason) {
        return new PatternSyntaxException(reason, source, -1);
    }
}
