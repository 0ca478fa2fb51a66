/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import java.util.Map;

/**
 * A connector as Connect has stored it.
 *
 * @param config with references in place of secrets
 * @param targetState what was asked for: {@code STARTED}, {@code PAUSED} or {@code STOPPED}
 */
public record StoredConnector(String name, Map<String, String> config, String targetState) {}
