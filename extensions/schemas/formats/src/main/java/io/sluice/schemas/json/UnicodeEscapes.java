/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites ECMAScript's escapes for code points and Unicode properties in the short form that both engines start from. */
final class UnicodeEscapes {
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:"
            + "u(?<high>[dD][89abAB]\\p{XDigit}{2})\\\\u(?<low>[dD][c-fC-F]\\p{XDigit}{2})"
            + "|u(?<unit>\\p{XDigit}{4})|u(?<point>\\{\\p{XDigit}+})"
            + "|(?<sign>[pP])\\{(?:(?:General_Category|gc|Script|sc)=)?(?<property>\\w+)}|.)");

    private UnicodeEscapes() {}

    static String normalize(String pattern) {
        Matcher escape = ESCAPE.matcher(pattern);
        return escape.replaceAll(found -> Matcher.quoteReplacement(rewrite(escape)));
    }

    private static String rewrite(Matcher escape) {
        if (escape.group("high") != null) {
            int point = Character.toCodePoint((char) HexFormat.fromHexDigits(escape.group("high")), (char)
                    HexFormat.fromHexDigits(escape.group("low")));
            return "\\x{" + Integer.toHexString(point) + "}";
        } else if (escape.group("unit") != null) {
            return "\\x{" + escape.group("unit") + "}";
        } else if (escape.group("point") != null) {
            return "\\x" + escape.group("point");
        } else if (escape.group("property") != null) {
            return "\\" + escape.group("sign") + "{" + shortName(escape.group("property")) + "}";
        }
        return escape.group();
    }

    private static String shortName(String property) {
        return switch (property) {
            case "Letter" -> "L";
            case "Cased_Letter" -> "LC";
            case "Uppercase_Letter" -> "Lu";
            case "Lowercase_Letter" -> "Ll";
            case "Titlecase_Letter" -> "Lt";
            case "Modifier_Letter" -> "Lm";
            case "Other_Letter" -> "Lo";
            case "Mark", "Combining_Mark" -> "M";
            case "Nonspacing_Mark" -> "Mn";
            case "Spacing_Mark" -> "Mc";
            case "Enclosing_Mark" -> "Me";
            case "Number" -> "N";
            case "Decimal_Number", "digit" -> "Nd";
            case "Letter_Number" -> "Nl";
            case "Other_Number" -> "No";
            case "Punctuation", "punct" -> "P";
            case "Connector_Punctuation" -> "Pc";
            case "Dash_Punctuation" -> "Pd";
            case "Open_Punctuation" -> "Ps";
            case "Close_Punctuation" -> "Pe";
            case "Initial_Punctuation" -> "Pi";
            case "Final_Punctuation" -> "Pf";
            case "Other_Punctuation" -> "Po";
            case "Symbol" -> "S";
            case "Math_Symbol" -> "Sm";
            case "Currency_Symbol" -> "Sc";
            case "Modifier_Symbol" -> "Sk";
            case "Other_Symbol" -> "So";
            case "Separator" -> "Z";
            case "Space_Separator" -> "Zs";
            case "Line_Separator" -> "Zl";
            case "Paragraph_Separator" -> "Zp";
            case "Other" -> "C";
            case "Control", "cntrl" -> "Cc";
            case "Format" -> "Cf";
            case "Surrogate" -> "Cs";
            case "Private_Use" -> "Co";
            case "Unassigned" -> "Cn";
            default -> property;
        };
    }
}
