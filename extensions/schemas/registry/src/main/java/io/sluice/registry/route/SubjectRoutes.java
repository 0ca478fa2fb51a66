/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import static akka.http.javadsl.model.HttpMethods.DELETE;
import static akka.http.javadsl.model.HttpMethods.GET;

import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.registry.change.Change;
import io.sluice.registry.store.Version;
import io.sluice.security.acl.Operation;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Reads and deletes subjects and their versions. */
record SubjectRoutes(Dispatch dispatch) implements Routes {
    private static final String VERSION = "/subjects/{subject}/versions/{version}";

    @Override
    public List<Endpoint> endpoints() {
        Right describe = SubjectRights.on(Operation.DESCRIBE);
        Right delete = SubjectRights.on(Operation.DELETE);
        return List.of(
                dispatch.reading(GET, "/subjects", SubjectRights.FILTERED, call -> call.page(call.subjects())),
                dispatch.reading(GET, "/subjects/{subject}/versions", describe, SubjectRoutes::numbers),
                dispatch.reading(GET, VERSION, SubjectRights.THROUGH_REFERRERS, call -> call.json(version(call))),
                dispatch.reading(
                        GET, VERSION + "/schema", SubjectRights.THROUGH_REFERRERS, call -> call.text(version(call))),
                dispatch.reading(GET, VERSION + "/referencedby", describe, SubjectRoutes::referrers),
                dispatch.changing(DELETE, "/subjects/{subject}", delete, SubjectRoutes::deleteSubject),
                dispatch.changing(DELETE, VERSION, delete, SubjectRoutes::deleteVersion));
    }

    private static List<Integer> numbers(Call call) {
        return call.page(call.image.requireVersions(call.subject(), call.lists(true)).stream()
                .filter(version -> call.lists(version.deleted()))
                .map(Version::version));
    }

    private static Version version(Call call) {
        call.rights.requireReadable(new Version.Name(call.subject(), call.number()));
        return call.image.requireVersion(call.subject(), call.number(), call.flag("deleted"));
    }

    private static List<Integer> referrers(Call call) {
        return call.page(call.image.referrers(version(call).name()).stream()
                .filter(referrer -> !referrer.deleted() && call.rights.maySee(referrer.subject()))
                .map(Version::id)
                .distinct()
                .sorted());
    }

    private static CompletionStage<?> deleteSubject(Call call) {
        var change = new Change.DeleteSubject(existing(call), call.flag("permanent"));
        return call.change(change, change.permanent() ? "deleted permanently" : "deleted");
    }

    private static CompletionStage<?> deleteVersion(Call call) {
        int number = call.number();
        var change = new Change.DeleteVersion(existing(call), number, call.flag("permanent"));
        return call.change(change, "deleted version " + number + (change.permanent() ? " permanently" : ""))
                .thenApply(numbers -> numbers.get(0));
    }

    /** A request that changes nothing must not create the topic. */
    private static String existing(Call call) {
        return call.image.requireVersions(call.subject(), true).get(0).subject();
    }
}
