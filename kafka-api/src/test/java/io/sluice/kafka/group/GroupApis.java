/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.kafka.api.AdvertisedAddress;
import io.sluice.kafka.api.Api;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.testing.node.OpenSecurity;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** The handlers of groups. Requests and responses are encoded and decoded in the given version on their way. */
final class GroupApis {
    private final Map<Short, Api> apis = new TreeMap<>();

    GroupApis(GroupNode node) {
        AdvertisedAddress address = new AdvertisedAddress(FakeNode.ID, Optional.empty(), false);
        for (Api api : GroupHandlers.of(
                new HandlerServices(node.node, address, Runnable::run, node.clock, new SimpleMeterRegistry()))) {
            apis.put(api.apiKey(), api);
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "AddressSelection"})
    <R extends ApiMessage> R call(int apiKey, int version, ApiMessage request) {
        ApiMessageType type = ApiMessageType.fromApiKey((short) apiKey);
        RequestContext context = new RequestContext(
                (short) apiKey,
                (short) version,
                1,
                "client",
                new RequestContext.ConnectionInfo(
                        "c", new InetSocketAddress("127.0.0.2", 1234), new InetSocketAddress("127.0.0.1", 9092), null),
                OpenSecurity.access());
        ApiHandler<ApiMessage, ApiMessage> handler = (ApiHandler<ApiMessage, ApiMessage>) apis.get((short) apiKey);
        ApiMessage decoded = over(request, type.newRequest(), version);
        ApiMessage response =
                handler.handle(context, decoded).toCompletableFuture().join();
        return (R) over(response, type.newResponse(), version);
    }

    private static ApiMessage over(ApiMessage from, ApiMessage to, int version) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        ByteBuffer bytes = ByteBuffer.allocate(from.size(cache, (short) version));
        from.write(new ByteBufferAccessor(bytes), cache, (short) version);
        to.read(new ByteBufferAccessor(bytes.flip()), (short) version);
        assertThat(bytes.remaining()).as("bytes left over").isZero();
        return to;
    }

    static Stream<Integer> versions(int apiKey) {
        ApiMessageType type = ApiMessageType.fromApiKey((short) apiKey);
        return IntStream.rangeClosed(type.lowestSupportedVersion(), type.highestSupportedVersion(false))
                .boxed();
    }
}
