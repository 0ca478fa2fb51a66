/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.service;

import akka.actor.typed.ActorSystem;
import akka.stream.SharedKillSwitch;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.http.auth.Logins;
import io.sluice.http.auth.OriginRule;
import io.sluice.http.auth.Tickets;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.grant.Subjects;
import io.sluice.http.record.Waits;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.socket.Sockets;
import io.sluice.node.Health;
import io.sluice.node.Node;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What routes work with.
 *
 * @param health how the node is now
 * @param streams ends the streams that have no end of their own
 * @param heartbeat how often those say something that is nothing
 * @param blocking for whatever reads files; refuses what is too much ({@link java.util.concurrent.RejectedExecutionException})
 */
public record HttpServices(
        Node node,
        ActorSystem<?> system,
        Supplier<Health> health,
        Bodies bodies,
        MemoryBudget memory,
        Sockets sockets,
        OriginRule origins,
        Logins logins,
        Tickets tickets,
        Subjects subjects,
        Waits waits,
        OtherNodes others,
        SharedKillSwitch streams,
        Duration heartbeat,
        Executor blocking,
        InstantSource clock,
        PrometheusMeterRegistry meters) {}
