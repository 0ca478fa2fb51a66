/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import static akka.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Routes;
import io.sluice.node.Node;
import io.sluice.registry.store.RegistryImage;
import io.sluice.registry.store.SchemasTopic;
import io.sluice.registry.store.Setting;
import io.sluice.registry.store.Version;
import io.sluice.registry.subject.SubjectConfig;
import io.sluice.schemas.Json;
import java.util.List;
import java.util.Locale;

/** The list for the console and the command line. With the standard API, each row would take four requests. */
record SubjectOverview(Dispatch dispatch, Node node) implements Routes {
    @Override
    public List<Endpoint> endpoints() {
        return List.of(dispatch.own(GET, "/v1/subjects", SubjectRights.FILTERED, Dispatch.done(this::list))
                .with("search", "offset", "limit"));
    }

    private ObjectNode list(Call call) {
        String search = call.parameter("search").toLowerCase(Locale.ROOT);
        List<String> found = call.subjects()
                .filter(subject -> subject.toLowerCase(Locale.ROOT).contains(search))
                .toList();
        ObjectNode list = Json.MAPPER
                .createObjectNode()
                .put("owner", SchemasTopic.isForeign(node.metadata()) ? "other" : "sluice");
        ArrayNode rows = withSettings(list, call.image, Setting.GLOBAL)
                .put("total", found.size())
                .putArray("subjects");
        for (String subject : call.page(found.stream())) {
            Version latest = call.image.latest(subject).orElseThrow();
            ObjectNode row = rows.addObject()
                    .put("name", subject)
                    .put("type", latest.source().type().name())
                    .put("id", latest.id())
                    .put("version", latest.version())
                    .put("versions", call.image.versions(subject, false).size());
            withSettings(row, call.image, subject);
        }
        return list;
    }

    private static ObjectNode withSettings(ObjectNode json, RegistryImage image, String subject) {
        return json.put(
                        "compatibility",
                        image.config(subject).json().path(SubjectConfig.LEVEL).asText())
                .put("mode", image.mode(subject));
    }
}
