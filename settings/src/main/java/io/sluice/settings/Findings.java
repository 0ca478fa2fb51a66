/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects what is wrong with a configuration, so that one attempt to start names everything. A line that has no effect
 * gets a warning. It is refused only if it is invalid, or if ignoring it would open access, lose data or split a cluster.
 *
 * <p>A finding that begins with a key gets the place where that key was written.
 */
public final class Findings {
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> refusals = new LinkedHashSet<>();
    private final Map<String, String> places = new HashMap<>();
    private final Map<String, String> references = new HashMap<>();

    public void warn(String finding) {
        warnings.add(line(finding));
    }

    public void refuse(String finding) {
        refusals.add(line(finding));
    }

    /** Runs a check that refuses with an {@link InvalidConfigException}. */
    public void check(Runnable check) {
        try {
            check.run();
        } catch (InvalidConfigException refused) {
            refuse(refused.getMessage());
        }
    }

    /** @param substitute lets the other checks go on if this value is refused */
    <T> T attempt(Supplier<T> value, T substitute) {
        try {
            return value.get();
        } catch (InvalidConfigException refused) {
            refuse(refused.getMessage());
            return substitute;
        }
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public List<String> refusals() {
        return List.copyOf(refusals);
    }

    /** @throws InvalidConfigException with one line for each refusal */
    public void throwIfRefused() {
        if (!refusals.isEmpty()) {
            throw new InvalidConfigException(String.join("\n", refusals));
        }
    }

    void locate(String key, String place) {
        places.put(key, place);
    }

    String placeOf(String key) {
        return places.getOrDefault(key, "");
    }

    /** A value that came from a reference may be a secret, whatever its key. Findings quote the reference instead. */
    void conceal(String key, String value, String reference) {
        references.put(key + "=" + value, key + "=" + reference);
    }

    private String line(String finding) {
        String place = placeOf(finding.split("[=:]", 2)[0]);
        String line = finding;
        for (Map.Entry<String, String> reference : references.entrySet()) {
            line = line.replace(reference.getKey(), reference.getValue());
        }
        return (place.isEmpty() ? line : place + ": " + line).replaceAll("\\p{Cntrl}+", " ");
    }
}
