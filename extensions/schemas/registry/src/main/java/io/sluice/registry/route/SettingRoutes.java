/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.route;

import static akka.http.javadsl.model.HttpMethods.DELETE;
import static akka.http.javadsl.model.HttpMethods.GET;
import static akka.http.javadsl.model.HttpMethods.PUT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.registry.change.Change;
import io.sluice.registry.store.Setting;
import io.sluice.registry.subject.Level;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.SubjectConfig;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The configuration and the mode, of a subject or of the whole registry. */
record SettingRoutes(Dispatch dispatch) implements Routes {
    @Override
    public List<Endpoint> endpoints() {
        Right cluster = Right.onCluster(Operation.ALTER_CONFIGS);
        Right describe = SubjectRights.on(Operation.DESCRIBE);
        Right alter = SubjectRights.on(Operation.ALTER_CONFIGS);
        Right level = Right.inHandler(alter.description() + "; WRITE is enough to state what already applies");
        Right mode = Right.inHandler(alter.description() + "; for IMPORT, on the cluster");
        return List.of(
                dispatch.reading(GET, "/config", Right.LOGIN, call -> read(call, Setting.Kind.CONFIG)),
                dispatch.changing(PUT, "/config", cluster, SettingRoutes::configure),
                dispatch.changing(DELETE, "/config", cluster, call -> unset(call, Setting.Kind.CONFIG)),
                dispatch.reading(GET, "/config/{subject}", describe, call -> read(call, Setting.Kind.CONFIG)),
                dispatch.changing(PUT, "/config/{subject}", level, SettingRoutes::configure),
                dispatch.changing(DELETE, "/config/{subject}", alter, call -> unset(call, Setting.Kind.CONFIG)),
                dispatch.reading(GET, "/mode", Right.LOGIN, call -> read(call, Setting.Kind.MODE)),
                dispatch.changing(PUT, "/mode", cluster, SettingRoutes::setMode),
                dispatch.changing(DELETE, "/mode", cluster, call -> unset(call, Setting.Kind.MODE)),
                dispatch.reading(GET, "/mode/{subject}", describe, call -> read(call, Setting.Kind.MODE)),
                dispatch.changing(PUT, "/mode/{subject}", mode, SettingRoutes::setMode),
                dispatch.changing(DELETE, "/mode/{subject}", alter, call -> unset(call, Setting.Kind.MODE)));
    }

    private static Object read(Call call, Setting.Kind kind) {
        String subject = call.subject();
        if (!subject.equals(Setting.GLOBAL)
                && !call.flag("defaultToGlobal")
                && call.image.setting(kind, subject).isEmpty()) {
            throw kind == Setting.Kind.MODE
                    ? RegistryError.NO_MODE.because("The subject %s has no mode of its own.", subject)
                    : RegistryError.NO_LEVEL.because("The subject %s has no compatibility level of its own.", subject);
        }
        return kind == Setting.Kind.MODE
                ? Map.of("mode", call.image.mode(subject))
                : call.image.config(subject).json();
    }

    /** Responds with the previous value. */
    private static CompletionStage<?> unset(Call call, Setting.Kind kind) {
        call.requireCurrent();
        if (call.image.setting(kind, call.subject()).isPresent()) {
            Object previous = read(call, kind);
            return call.change(new Change.Unset(call.subject(), kind), "deleted " + kind)
                    .thenApply(done -> previous);
        } else if (call.subject().equals(Setting.GLOBAL)) {
            return CompletableFuture.completedFuture(read(call, kind));
        }
        throw RegistryError.UNKNOWN_SUBJECT.because("The subject %s has no such setting of its own.", call.subject());
    }

    private static CompletionStage<?> configure(Call call) {
        ObjectNode members = members(call.body());
        ObjectNode response = members.deepCopy();
        if (members.has(SubjectConfig.LEVEL)) {
            response.set("compatibility", response.remove(SubjectConfig.LEVEL));
        }
        Caller caller = call.exchange.caller();
        Resource resource = resource(call);
        // KafkaJS states the level after each first registration.
        if (!caller.may(Operation.ALTER_CONFIGS, resource)
                && caller.may(Operation.WRITE, resource)
                && call.image.config(call.subject()).json().properties().containsAll(members.properties())) {
            return CompletableFuture.completedFuture(response);
        }
        caller.require(Operation.ALTER_CONFIGS, resource);
        return members.isEmpty()
                ? CompletableFuture.completedFuture(response)
                : call.change(new Change.SetConfig(call.subject(), members), "set " + members)
                        .thenApply(done -> response);
    }

    private static ObjectNode members(ObjectNode body) {
        ObjectNode members = body.objectNode();
        for (String name : List.of(SubjectConfig.LEVEL, "compatibility")) {
            if (body.hasNonNull(name)) {
                members.put(
                        SubjectConfig.LEVEL, Level.of(body.get(name).asText()).name());
            }
        }
        if (body.hasNonNull(SubjectConfig.POLICY)) {
            members.put(
                    SubjectConfig.POLICY,
                    oneOf(body, SubjectConfig.POLICY, RegistryError.INVALID_LEVEL, "STRICT", "LENIENT"));
        }
        if (body.hasNonNull(SubjectConfig.NORMALIZE)) {
            members.put(
                    SubjectConfig.NORMALIZE,
                    oneOf(body, SubjectConfig.NORMALIZE, RegistryError.INVALID_LEVEL, "true", "false")
                            .equals("true"));
        }
        return members;
    }

    private static CompletionStage<?> setMode(Call call) {
        String mode = oneOf(call.body(), "mode", RegistryError.INVALID_MODE, "READWRITE", "READONLY", "IMPORT");
        call.exchange
                .caller()
                .require(Operation.ALTER_CONFIGS, mode.equals("IMPORT") ? Resource.CLUSTER : resource(call));
        return call.change(new Change.SetMode(call.subject(), mode, call.flag("force")), "set the mode " + mode)
                .thenApply(done -> Map.of("mode", mode));
    }

    private static Resource resource(Call call) {
        return call.subject().equals(Setting.GLOBAL) ? Resource.CLUSTER : SubjectRights.topicOf(call.subject());
    }

    private static String oneOf(ObjectNode body, String member, RegistryError error, String... allowed) {
        String given = body.path(member).asText();
        return Stream.of(allowed)
                .filter(given::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() ->
                        error.because("The member %s must be one of %s, not %s.", member, List.of(allowed), given));
    }
}
