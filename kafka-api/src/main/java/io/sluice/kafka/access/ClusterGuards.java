/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.ALTER;
import static io.sluice.security.acl.Operation.DESCRIBE;

import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;

/** The guards of the APIs that manage brokers, replicas and features. */
final class ClusterGuards {
    private static final short ELECTION_ERROR_VERSION = 1;

    private ClusterGuards() {}

    static Verdict<DescribeLogDirsResponseData> describeLogDirs(Check check, DescribeLogDirsRequestData request) {
        return Verdict.whole(check.cluster(DESCRIBE), (response, denial) -> response.setErrorCode(denial.code()));
    }

    static Verdict<ElectLeadersResponseData> electLeaders(Check check, ElectLeadersRequestData request) {
        return Verdict.whole(check.cluster(ALTER), (response, denial) -> {
            if (check.version() >= ELECTION_ERROR_VERSION) {
                response.setErrorCode(denial.code());
            }
            if (request.topicPartitions() != null) {
                request.topicPartitions()
                        .forEach(topic -> response.replicaElectionResults().add(refusedElection(topic, denial)));
            }
        });
    }

    private static ReplicaElectionResult refusedElection(ElectLeadersRequestData.TopicPartitions topic, Denial denial) {
        var answer = new ReplicaElectionResult().setTopic(topic.topic());
        for (int partition : topic.partitions()) {
            answer.partitionResult()
                    .add(new PartitionResult()
                            .setPartitionId(partition)
                            .setErrorCode(denial.code())
                            .setErrorMessage(null));
        }
        return answer;
    }

    static Verdict<AlterPartitionReassignmentsResponseData> alterReassignments(
            Check check, AlterPartitionReassignmentsRequestData request) {
        return Verdict.whole(check.cluster(ALTER), (response, denial) -> {
            response.setErrorCode(denial.code()).setErrorMessage(denial.message());
            request.topics().forEach(topic -> response.responses().add(refusedReassignment(topic, denial)));
        });
    }

    private static ReassignableTopicResponse refusedReassignment(ReassignableTopic topic, Denial denial) {
        var answer = new ReassignableTopicResponse().setName(topic.name());
        for (var partition : topic.partitions()) {
            answer.partitions()
                    .add(new ReassignablePartitionResponse()
                            .setPartitionIndex(partition.partitionIndex())
                            .setErrorCode(denial.code())
                            .setErrorMessage(null));
        }
        return answer;
    }

    static Verdict<ListPartitionReassignmentsResponseData> listReassignments(
            Check check, ListPartitionReassignmentsRequestData request) {
        return Verdict.whole(
                check.cluster(DESCRIBE),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<DescribeQuorumResponseData> describeQuorum(Check check, DescribeQuorumRequestData request) {
        return Verdict.whole(
                check.cluster(DESCRIBE),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<RemoveRaftVoterResponseData> removeRaftVoter(Check check, RemoveRaftVoterRequestData request) {
        return Verdict.whole(
                check.cluster(ALTER),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<AddRaftVoterResponseData> addRaftVoter(Check check, AddRaftVoterRequestData request) {
        return Verdict.whole(
                check.cluster(ALTER),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<UpdateFeaturesResponseData> updateFeatures(Check check, UpdateFeaturesRequestData request) {
        return Verdict.whole(
                check.cluster(ALTER),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<UnregisterBrokerResponseData> unregisterBroker(Check check, UnregisterBrokerRequestData request) {
        return Verdict.whole(
                check.cluster(ALTER),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }
}
