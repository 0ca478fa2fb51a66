/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code sluice.tier.store}: where tiered topics keep their history. */
public sealed interface TierLocation {
    String KEY = "sluice.tier.store";

    /** A folder, which need not exist yet. */
    record Folder(Path path) implements TierLocation {
        @Override
        public String toString() {
            return path.toString();
        }
    }

    /** @param prefix empty, or a path without a slash at either end */
    record Bucket(String name, String prefix) implements TierLocation {
        private static final Pattern URL =
                Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:/(?!\\.\\.?(?:/|$))[\\w.=-]+){0,32})/?");

        @Override
        public String toString() {
            return "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
        }
    }

    /** @throws InvalidConfigException without the value, because a URL may contain a password */
    static TierLocation parse(String value, Path dataDirectory) {
        Matcher url = Bucket.URL.matcher(value);
        if (value.isEmpty()) {
            return new Folder(dataDirectory.resolve("tier"));
        } else if (url.matches()) {
            return new Bucket(url.group(1), url.group(2).replaceFirst("^/", ""));
        } else if (value.matches("(?s)[A-Za-z][A-Za-z0-9+.-]+:.*") || value.indexOf(0) >= 0) {
            throw new InvalidConfigException(KEY + ": must be a folder or s3://bucket/prefix. A bucket's name has 3 to"
                    + " 63 lower-case letters, digits, dots or hyphens, and a prefix has letters, digits and / . - _ =."
                    + " The address of a server belongs in sluice.tier.s3.endpoint");
        }
        return new Folder(Path.of(value));
    }
}
