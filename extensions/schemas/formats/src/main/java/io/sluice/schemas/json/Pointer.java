/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

/** A place in a schema. It becomes text only for a message, because names can be long. */
record Pointer(Pointer parent, String name) {
    static Pointer of(String start) {
        return new Pointer(null, start);
    }

    Pointer to(Object child) {
        return new Pointer(this, child.toString());
    }

    @Override
    public String toString() {
        return parent == null
                ? Values.brief(name)
                : parent + "/" + Values.brief(name).replace("~", "~0").replace("/", "~1");
    }
}
