/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.backup.job.BackupService;
import io.sluice.backup.route.BackupApi;
import io.sluice.connect.ConnectService;
import io.sluice.connect.route.ConnectApi;
import io.sluice.console.ConsoleRoutes;
import io.sluice.http.server.HttpProtocol;
import io.sluice.http.service.HttpApi;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.replica.ReplicaFetcher;
import io.sluice.kafka.server.ListenerOptions;
import io.sluice.mqtt.rest.MqttApi;
import io.sluice.mqtt.server.MqttProtocol;
import io.sluice.mqtt.service.MqttService;
import io.sluice.node.NodeOptions;
import io.sluice.node.Protocol;
import io.sluice.node.Service;
import io.sluice.queues.api.QueueApi;
import io.sluice.queues.share.ShareGroups;
import io.sluice.registry.Registry;
import io.sluice.registry.route.RegistryApi;
import io.sluice.scrub.ScrubService;
import io.sluice.scrub.route.ScrubApi;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Listener;
import io.sluice.sql.api.SqlService;
import io.sluice.sql.api.live.LiveQueries;
import io.sluice.sql.api.route.SqlApi;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** What a broker consists of. A new service is one line in {@link #STANDARD}, and a new protocol one in {@link #protocols}. */
record Wiring(List<Part> parts) {
    static final Wiring STANDARD = new Wiring(List.of(
            new Part(ShareGroups.SERVICE, new QueueApi()),
            new Part(ScrubService.SERVICE, new ScrubApi()),
            new Part(BackupService.SERVICE, new BackupApi()),
            new Part(ConnectService.SERVICE, new ConnectApi()),
            new Part(Registry.SERVICE, new RegistryApi()),
            new Part(SqlService.SERVICE, new SqlApi()),
            new Part(new LiveQueries(), new LiveQueries()),
            new Part(MqttService.SERVICE, new MqttApi())));

    /** A service and its routes. */
    record Part(Service service, HttpApi api) {}

    List<Protocol> protocols(PrometheusMeterRegistry metrics, InstantSource clock) {
        List<HttpApi> apis = Stream.concat(
                        Stream.of(new ConsoleRoutes()), parts.stream().map(Part::api))
                .toList();
        return Stream.<Protocol>concat(
                        Stream.of(new HttpProtocol(apis, metrics, clock)), MqttProtocol.ports(metrics).stream())
                .toList();
    }

    NodeOptions node(BrokerSettings settings, MeterRegistry metrics, InstantSource clock) {
        Listener first = settings.listeners().get(0);
        return NodeOptions.of(settings, settings.dataDirectory())
                .withAdvertised(first.host().isEmpty() ? "127.0.0.1" : first.host(), first.port())
                .withReplicaFetches(ReplicaFetcher.factory(ReplicaFetchLimits.of(settings), metrics))
                .withBuckets(S3Buckets.of(settings))
                .withMetrics(metrics)
                .withClock(clock)
                .withServices(parts.stream().map(Part::service).toList());
    }

    static ListenerOptions listeners(BrokerSettings settings, MeterRegistry metrics, InstantSource clock) {
        return ListenerOptions.of(settings, metrics).withClock(clock);
    }
}
