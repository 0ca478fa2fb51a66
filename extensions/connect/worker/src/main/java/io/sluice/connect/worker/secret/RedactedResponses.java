/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.net.URI;
import java.util.function.Predicate;
import org.apache.kafka.connect.runtime.rest.entities.ConfigInfos;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorOffsets;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;

/**
 * Removes secrets from the responses that plugins write: errors, validation results and offsets. All others come from
 * the stored settings and traces, which have none.
 */
final class RedactedResponses implements ContainerResponseFilter {
    private final ObjectMapper json = new ObjectMapper();
    private final KnownSecrets known;

    RedactedResponses(KnownSecrets known) {
        this.known = known;
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        Object entity = response.getEntity();
        if (entity instanceof ErrorMessage error && error.message() != null) {
            // Errors repeat the URI. Hiding a part of it would tell a reader that it has guessed a secret.
            URI uri = request.getUriInfo().getRequestUri();
            String asked = uri.getPath() + "?" + uri.getQuery();
            String message = known.hide(error.message(), secret -> !asked.contains(secret));
            response.setEntity(new ErrorMessage(error.errorCode(), message));
        } else if (entity instanceof ConfigInfos || entity instanceof ConnectorOffsets) {
            // Tools write values back, so a value that merely contains a weak password must stay whole.
            response.setEntity(hide(json.valueToTree(entity), KnownSecrets::isUnmistakable));
        }
    }

    private JsonNode hide(JsonNode node, Predicate<String> which) {
        if (node instanceof ObjectNode object) {
            object.properties()
                    .forEach(member -> member.setValue(
                            hide(member.getValue(), member.getKey().equals("errors") ? secret -> true : which)));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, hide(array.get(i), which));
            }
        }
        return node.isTextual() ? TextNode.valueOf(known.hide(node.textValue(), which)) : node;
    }
}
