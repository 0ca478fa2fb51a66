/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.path.NodePath;

/** What one keyword does with a value. */
interface Check {
    void apply(Evaluation evaluation, JsonNode value, NodePath at);
}
