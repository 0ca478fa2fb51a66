/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.security.access.Access;
import io.sluice.security.audit.RefusalLog;
import io.sluice.testing.LogLines;
import io.sluice.testing.node.OpenSecurity;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ResponseErrorsTest {
    private final LogLines log = new LogLines(RefusalLog.class.getName());
    private final Access access = OpenSecurity.access();

    @AfterEach
    void detach() {
        log.close();
    }

    private void send(ApiMessage response) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var connection = new RequestContext.ConnectionInfo("1", address, address, null);
        ResponseErrors.log(new RequestContext(response.apiKey(), (short) 0, 0, "app", connection, access), response);
    }

    private static ApiMessage commit(String topic, ErrorCode error) {
        var partition = new OffsetCommitResponsePartition().setErrorCode(error.code());
        return new OffsetCommitResponseData()
                .setTopics(
                        List.of(new OffsetCommitResponseTopic().setName(topic).setPartitions(List.of(partition))));
    }

    @Test
    void anErrorOfAPartitionIsLoggedOnceWithItsTopic() {
        send(commit("orders", ErrorCode.OFFSET_METADATA_TOO_LARGE));
        send(commit("others", ErrorCode.OFFSET_METADATA_TOO_LARGE));

        assertThat(log.containing("\"app\""))
                .containsExactly(
                        "Refusing OffsetCommit for \"orders\" of the Kafka client \"app\" from localhost/127.0.0.1:1"
                                + " with OFFSET_METADATA_TOO_LARGE");
    }

    @Test
    void anErrorInAKeyedCollectionIsLoggedWithItsMessage() {
        var response = new CreateTopicsResponseData();
        response.topics()
                .add(ResponseEntries.creatableTopicResult()
                        .setName("t")
                        .setErrorCode(ErrorCode.INVALID_CONFIG.code())
                        .setErrorMessage("a\nb"));

        send(response);

        assertThat(log.containing("\"app\"")).singleElement().asString().endsWith("INVALID_CONFIG: a?b");
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "REBALANCE_IN_PROGRESS", "NOT_COORDINATOR", "UNKNOWN_TOPIC_OR_PARTITION"})
    void whatHealthyClientsMeetIsNotLogged(ErrorCode error) {
        send(commit("orders", error));

        assertThat(log.containing("\"app\"")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"LEADER_AND_ISR", "STOP_REPLICA", "UPDATE_METADATA", "CONTROLLED_SHUTDOWN"})
    void theErrorOfEveryApiIsFound(ApiMessageType type) throws Exception {
        ApiMessage response = type.newResponse();
        boolean hasError = fill(response);

        send(response);

        assertThat(log.containing("\"app\"")).hasSize(hasError ? 1 : 0);
    }

    /** Gives each collection an element, and sets the error of the innermost parts. */
    @SuppressWarnings("unchecked")
    private static boolean fill(Object part) throws Exception {
        boolean found = false;
        for (Field field : part.getClass().getDeclaredFields()) {
            field.setAccessible(true);
            if (Collection.class.isAssignableFrom(field.getType())) {
                Type generic = field.getType().isMemberClass()
                        ? field.getType().getGenericSuperclass()
                        : field.getGenericType();
                if (((ParameterizedType) generic).getActualTypeArguments()[0] instanceof Class<?> type
                        && Message.class.isAssignableFrom(type)
                        && field.get(part) != null) {
                    Object element = type.getConstructor().newInstance();
                    found |= fill(element);
                    ((Collection<Object>) field.get(part)).add(element);
                }
            }
        }
        for (Field field : part.getClass().getDeclaredFields()) {
            if (!found && Set.of("errorCode", "partitionErrorCode").contains(field.getName())) {
                field.setAccessible(true);
                field.setShort(part, ErrorCode.INVALID_REQUEST.code());
                found = true;
            }
        }
        return found;
    }
}
