/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import java.util.List;

/** What the manual says about a function. */
public record Documentation(String name, String group, List<String> signatures, String description) {}
