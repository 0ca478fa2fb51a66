/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import java.util.Arrays;

/** What an expression does with its operands, where that needs no further data. */
public enum Operator implements Node {
    OR("OR"),
    AND("AND"),
    NOT("NOT"),
    EQUAL("="),
    NOT_EQUAL("<>"),
    LESS("<"),
    LESS_OR_EQUAL("<="),
    GREATER(">"),
    GREATER_OR_EQUAL(">="),
    DISTINCT("IS DISTINCT FROM"),
    IS_NULL("IS NULL"),
    BETWEEN("BETWEEN"),
    /** The value, then the list. */
    IN("IN"),
    /** The text, the pattern, and perhaps the escape character. */
    LIKE("LIKE"),
    ADD("+"),
    SUBTRACT("-"),
    MULTIPLY("*"),
    DIVIDE("/"),
    REMAINDER("%"),
    CONCATENATE("||"),
    NEGATE("-"),
    SUBSCRIPT("[]"),
    ARRAY("ARRAY"),
    /** Keys and values in turn. */
    MAP("MAP"),
    /** Conditions and results in turn, then the result of {@code ELSE}. */
    CASE("CASE"),
    /** The value, then candidates and results in turn, then the result of {@code ELSE}. */
    SIMPLE_CASE("CASE");

    private final String symbol;

    Operator(String symbol) {
        this.symbol = symbol;
    }

    public String symbol() {
        return symbol;
    }

    public boolean isComparison() {
        return compareTo(EQUAL) >= 0 && compareTo(GREATER_OR_EQUAL) <= 0;
    }

    static Operator ofSign(String sign) {
        String symbol = sign.equals("!=") ? "<>" : sign;
        return Arrays.stream(values())
                .filter(operator -> operator.symbol.equals(symbol))
                .findFirst()
                .orElseThrow();
    }
}
