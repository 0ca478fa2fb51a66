/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas;

/**
 * Bounds the time and memory that one schema or record can cost.
 *
 * @param depth levels of nesting, in a schema and in a value
 * @param references of one schema, including indirect ones
 * @param steps of one compatibility check, or of validating or encoding one value
 * @param decodedBytes about the size of one value as JSON
 */
public record SchemaLimits(int depth, int references, long steps, long decodedBytes) {
    public static final String DEPTH = "sluice.schemas.depth.max";
    public static final String REFERENCES = "sluice.schemas.references.max";
    public static final String STEPS = "sluice.schemas.check.steps.max";
    public static final String DECODED_BYTES = "sluice.schemas.decoded.max.bytes";

    public static final SchemaLimits DEFAULTS = new SchemaLimits(100, 100, 1_000_000, 16 << 20);

    public void requireDepth(int levels) {
        if (levels > depth) {
            throw new LimitException("It has more than " + depth + " levels of nesting", DEPTH);
        }
    }

    public void requireReferences(int count) {
        if (count > references) {
            throw new LimitException("It has more than " + references + " direct and indirect references", REFERENCES);
        }
    }

    /** All imports of a schema are in memory together, in their parsed form. */
    public void requireImportedCharacters(long count) {
        long most = references * (64L << 10);
        if (count > most) {
            throw new LimitException("Its references have more than " + most + " characters together", REFERENCES);
        }
    }

    public void requireSteps(long count) {
        if (count > steps) {
            throw new LimitException("The check takes more than " + steps + " steps", STEPS);
        }
    }

    public void requireDecodedBytes(long count) {
        if (count > decodedBytes) {
            throw new LimitException("It has more than " + decodedBytes + " bytes when decoded", DECODED_BYTES);
        }
    }
}
