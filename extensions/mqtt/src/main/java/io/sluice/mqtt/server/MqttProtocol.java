/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.cluster.StartupException;
import io.sluice.node.Protocol;
import io.sluice.node.SluiceNode;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClusterSettings.HostPort;
import io.sluice.settings.SecuritySettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

/** One MQTT port as a protocol of a node. There are two, so that each has its own address and can be turned on alone. */
public final class MqttProtocol implements Protocol {
    private final String name;
    private final Shared shared;

    /** The first port that starts creates the listener, so a node without MQTT has none of its threads. */
    private static final class Shared {
        private final MeterRegistry meters;
        private MqttListener listener;

        Shared(MeterRegistry meters) {
            this.meters = meters;
        }

        synchronized MqttListener listener(SluiceNode node) {
            if (listener == null) {
                listener = new MqttListener(node, meters);
            }
            return listener;
        }
    }

    /** The ports drain and close together, because they share their threads and connections. */
    private record Port(InetSocketAddress address, MqttListener listener) implements Server {
        @Override
        public void drain() {
            listener.drain();
        }

        @Override
        public void close() {
            listener.close();
        }
    }

    private MqttProtocol(String name, Shared shared) {
        this.name = name;
        this.shared = shared;
    }

    /** The ports without and with TLS, for one start of one node. */
    public static List<Protocol> ports(MeterRegistry meters) {
        Shared shared = new Shared(meters);
        return List.of(
                new MqttProtocol(SecuritySettings.MQTT, shared), new MqttProtocol(SecuritySettings.MQTTS, shared));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isEnabled(BrokerSettings settings) {
        return settings.mqtt().containsKey(name);
    }

    @Override
    public void checkAddress(BrokerSettings settings) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address(settings));
        } catch (IOException e) {
            throw cantListen(settings, e);
        }
    }

    @Override
    public Server start(SluiceNode node) {
        MqttListener listener = shared.listener(node);
        try {
            return new Port(listener.bind(name, address(node.settings())), listener);
        } catch (IOException e) {
            listener.close();
            throw cantListen(node.settings(), e);
        } catch (RuntimeException e) {
            listener.close();
            throw e;
        }
    }

    private InetSocketAddress address(BrokerSettings settings) {
        HostPort address = settings.mqtt().get(name);
        return new InetSocketAddress(address.host(), address.port());
    }

    private StartupException cantListen(BrokerSettings settings, IOException cause) {
        return new StartupException(
                "can't listen for MQTT clients on " + settings.mqtt().get(name) + ": " + cause.getMessage()
                        + ": is another broker running there? Choose another address with --" + name + " HOST:PORT",
                cause);
    }
}
