/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** How something that exists differs from what a command would create. */
public final class Differences {
    private final List<String> found = new ArrayList<>();

    /** Null stands for a setting that is not set. */
    public void compare(String name, Object actual, Object wanted) {
        if (!Objects.equals(actual, wanted)) {
            add(name + " is " + Objects.toString(actual, "unset") + " instead of " + Objects.toString(wanted, "unset"));
        }
    }

    public void add(String difference) {
        found.add(difference);
    }

    public List<String> list() {
        return List.copyOf(found);
    }

    /** @param what such as "topic orders" */
    public String sentence(String what) {
        return what + " already exists, but " + String.join("; ", found);
    }
}
