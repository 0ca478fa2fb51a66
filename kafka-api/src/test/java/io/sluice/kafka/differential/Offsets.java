/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Sends the requests about offsets, and has their answers compared. */
final class Offsets {
    private Offsets() {}

    static List<Errors> commit(Member member, int epoch, String topic, Integer... partitions) {
        return commitWithVersion(9, member, epoch, topic, partitions);
    }

    /** The offset is 100 plus the epoch, so a fetch shows which commit counts. */
    static List<Errors> commitWithVersion(int version, Member member, int epoch, String topic, Integer... partitions) {
        var offsets = Stream.of(partitions)
                .map(partition -> new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(100L + epoch))
                .toList();
        var request = new OffsetCommitRequestData()
                .setGroupId(member.group.id)
                .setMemberId(member.id)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(topic).setPartitions(offsets)));
        var response = member.group.call(request, new OffsetCommitResponseData(), version);
        return member.group.same(
                member.id + " commits " + topic + List.of(partitions) + " with epoch " + epoch,
                response.topics().get(0).partitions().stream()
                        .map(partition -> Errors.forCode(partition.errorCode()))
                        .toList());
    }

    static InitProducerIdResponseData initProducer(Group group) {
        var find = new FindCoordinatorRequestData().setKeyType((byte) 1).setKey(group.id);
        group.repeat(() -> group.call(find, new FindCoordinatorResponseData(), 3), found -> found.errorCode() == 0);
        var init = new InitProducerIdRequestData().setTransactionalId(group.id).setTransactionTimeoutMs(900_000);
        return group.repeat(
                () -> group.call(init, new InitProducerIdResponseData(), 5), producer -> producer.errorCode() == 0);
    }

    static Errors commitInTransaction(InitProducerIdResponseData producer, Member member, int epoch, int partition) {
        Group group = member.group;
        var offsets = List.of(new TxnOffsetCommitRequestPartition().setPartitionIndex(partition));
        var request = new TxnOffsetCommitRequestData()
                .setTransactionalId(group.id)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setGroupId(group.id)
                .setMemberId(member.id)
                .setGenerationId(epoch)
                .setTopics(
                        List.of(new TxnOffsetCommitRequestTopic().setName("two").setPartitions(offsets)));
        Set<Errors> retriable = Set.of(
                Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.CONCURRENT_TRANSACTIONS);
        Errors error = group.repeat(
                () -> Errors.forCode(group.call(request, new TxnOffsetCommitResponseData(), 5)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .errorCode()),
                answer -> !retriable.contains(answer));
        return group.same(member.id + " commits " + partition + " with epoch " + epoch, error);
    }

    /** Fetches partition 0 of the topics, or all offsets if there are none. */
    static Errors fetch(Group group, String member, int epoch, String... topics) {
        var named = Stream.of(topics)
                .map(topic -> new OffsetFetchRequestTopics().setName(topic).setPartitionIndexes(List.of(0)))
                .toList();
        var asked = new OffsetFetchRequestGroup()
                .setGroupId(group.id)
                .setMemberId(member)
                .setMemberEpoch(epoch)
                .setTopics(named.isEmpty() ? null : named);
        var response = group.call(
                        new OffsetFetchRequestData().setGroups(List.of(asked)), new OffsetFetchResponseData(), 9)
                .groups()
                .get(0);
        group.same(
                "offsets",
                response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .map(partition -> topic.name() + "-" + partition.partitionIndex() + "="
                                        + partition.committedOffset()))
                        .sorted()
                        .toList());
        return group.same(member + " fetches with epoch " + epoch, Errors.forCode(response.errorCode()));
    }

    static Errors delete(Group group, String topic) {
        var request = new OffsetDeleteRequestData().setGroupId(group.id);
        request.topics()
                .add(new OffsetDeleteRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(new OffsetDeleteRequestPartition())));
        var response = group.call(request, new OffsetDeleteResponseData(), 0);
        assertThat(response.errorCode()).isZero();
        return group.same(
                "delete the offset of " + topic,
                Errors.forCode(
                        response.topics().find(topic).partitions().find(0).errorCode()));
    }
}
