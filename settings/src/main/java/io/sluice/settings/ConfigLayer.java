/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.Map;

/** Values of one source. */
public record ConfigLayer(ConfigSource source, Map<String, String> values) {}
