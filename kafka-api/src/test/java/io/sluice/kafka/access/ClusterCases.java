/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.ALTER;
import static io.sluice.security.acl.Operation.ALTER_CONFIGS;
import static io.sluice.security.acl.Operation.DESCRIBE_CONFIGS;

import io.sluice.kafka.api.ConfigResourceType;
import io.sluice.security.acl.Coded;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.TopicData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.protocol.ApiMessage;

/** The requests for settings, security and the cluster as a whole. */
final class ClusterCases {
    /** A type of resource that has settings, with one of them. */
    record Configured(ResourceType type, byte code, String key, String value) {
        List<String> names(Scene scene) {
            return type == ResourceType.CLUSTER ? List.of("") : scene.names(type.label());
        }

        Case use(ApiRule rule, Operation operation, BiFunction<Scene, Configured, ApiMessage> request) {
            Case use = Case.of(rule, type == ResourceType.CLUSTER ? null : type, scene -> request.apply(scene, this));
            return type == ResourceType.TOPIC
                    ? use
                    : use.named("of a " + type.label()).needing(new Need(operation, type));
        }
    }

    static final List<Configured> CONFIGURED = List.of(
            new Configured(ResourceType.TOPIC, ConfigResourceType.TOPIC, "max.message.bytes", "500000"),
            new Configured(ResourceType.GROUP, ConfigResourceType.GROUP, "share.auto.offset.reset", "earliest"),
            new Configured(ResourceType.CLUSTER, ConfigResourceType.BROKER, "message.max.bytes", "500000"));

    private ClusterCases() {}

    static List<Case> all() {
        List<Case> all = new ArrayList<>(List.of(
                Case.of(
                        ApiRule.API_VERSIONS,
                        scene -> new ApiVersionsRequestData()
                                .setClientSoftwareName("test")
                                .setClientSoftwareVersion("1")),
                Case.of(
                        ApiRule.DESCRIBE_CLUSTER,
                        scene -> new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true)),
                Case.of(ApiRule.DESCRIBE_ACLS, scene -> describeAcls()),
                Case.of(ApiRule.CREATE_ACLS, ClusterCases::createAcl),
                Case.of(ApiRule.DELETE_ACLS, ClusterCases::deleteAcls),
                Case.of(ApiRule.DESCRIBE_LOG_DIRS, scene -> new DescribeLogDirsRequestData().setTopics(null))
                        .filtered()
                        .upTo(2),
                Case.of(ApiRule.DESCRIBE_LOG_DIRS, scene -> new DescribeLogDirsRequestData().setTopics(null))
                        .from(3),
                Case.of(ApiRule.ELECT_LEADERS, ClusterCases::elect),
                Case.of(ApiRule.ALTER_PARTITION_REASSIGNMENTS, ClusterCases::reassign),
                Case.of(ApiRule.LIST_PARTITION_REASSIGNMENTS, scene -> new ListPartitionReassignmentsRequestData()),
                Case.of(ApiRule.DESCRIBE_CLIENT_QUOTAS, scene -> new DescribeClientQuotasRequestData()),
                Case.of(ApiRule.ALTER_CLIENT_QUOTAS, ClusterCases::alterQuota),
                Case.of(
                        ApiRule.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        scene -> new DescribeUserScramCredentialsRequestData()),
                Case.of(ApiRule.ALTER_USER_SCRAM_CREDENTIALS, ClusterCases::createUser),
                Case.of(ApiRule.DESCRIBE_QUORUM, scene -> describeQuorum()),
                Case.of(ApiRule.UPDATE_FEATURES, scene -> updateFeature()),
                Case.of(ApiRule.UNREGISTER_BROKER, scene -> new UnregisterBrokerRequestData().setBrokerId(99)),
                Case.of(ApiRule.ADD_RAFT_VOTER, scene -> new AddRaftVoterRequestData().setClusterId("another")),
                Case.of(ApiRule.REMOVE_RAFT_VOTER, scene -> new RemoveRaftVoterRequestData().setClusterId("another")),
                Case.of(ApiRule.LIST_CONFIG_RESOURCES, scene -> new ListConfigResourcesRequestData())));
        for (Configured resource : CONFIGURED) {
            all.add(resource.use(ApiRule.DESCRIBE_CONFIGS, DESCRIBE_CONFIGS, ClusterCases::describeConfigs));
            all.add(resource.use(ApiRule.ALTER_CONFIGS, ALTER_CONFIGS, ClusterCases::alterConfigs));
            all.add(resource.use(ApiRule.INCREMENTAL_ALTER_CONFIGS, ALTER_CONFIGS, ClusterCases::setConfig));
        }
        return all;
    }

    private static ApiMessage describeConfigs(Scene scene, Configured resource) {
        var request = new DescribeConfigsRequestData();
        for (String name : resource.names(scene)) {
            request.resources()
                    .add(new DescribeConfigsResource()
                            .setResourceType(resource.code())
                            .setResourceName(name)
                            .setConfigurationKeys(List.of(resource.key())));
        }
        return request;
    }

    private static ApiMessage alterConfigs(Scene scene, Configured resource) {
        var request = new AlterConfigsRequestData();
        for (String name : resource.names(scene)) {
            var item = new AlterConfigsRequestData.AlterConfigsResource()
                    .setResourceType(resource.code())
                    .setResourceName(name);
            item.configs()
                    .add(new AlterConfigsRequestData.AlterableConfig()
                            .setName(resource.key())
                            .setValue(resource.value()));
            request.resources().add(item);
        }
        return request;
    }

    static ApiMessage setConfig(Scene scene, Configured resource) {
        var request = new IncrementalAlterConfigsRequestData();
        for (String name : resource.names(scene)) {
            var item = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                    .setResourceType(resource.code())
                    .setResourceName(name);
            item.configs()
                    .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                            .setName(resource.key())
                            .setValue(resource.value()));
            request.resources().add(item);
        }
        return request;
    }

    static DescribeAclsRequestData describeAcls() {
        return new DescribeAclsRequestData()
                .setResourceTypeFilter(Coded.ANY)
                .setResourceNameFilter(null)
                .setPatternTypeFilter(Coded.ANY)
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(Coded.ANY)
                .setPermissionType(Coded.ANY);
    }

    private static ApiMessage createAcl(Scene scene) {
        return new CreateAclsRequestData()
                .setCreations(List.of(Need.onCluster(ALTER).acl(scene.newName(), Permission.ALLOW)));
    }

    /** If this were wrongly served, it would delete all ACLs. */
    private static ApiMessage deleteAcls(Scene scene) {
        return new DeleteAclsRequestData().setFilters(List.of(aclsOf(scene.permitted() ? "User:nobody" : null)));
    }

    static DeleteAclsFilter aclsOf(String principal) {
        return new DeleteAclsFilter()
                .setResourceTypeFilter(Coded.ANY)
                .setResourceNameFilter(null)
                .setPatternTypeFilter(Coded.ANY)
                .setPrincipalFilter(principal)
                .setHostFilter(null)
                .setOperation(Coded.ANY)
                .setPermissionType(Coded.ANY);
    }

    private static ApiMessage elect(Scene scene) {
        var request = new ElectLeadersRequestData();
        request.topicPartitions()
                .addAll(scene.topics(name -> new ElectLeadersRequestData.TopicPartitions()
                        .setTopic(name)
                        .setPartitions(List.of(0))));
        return request;
    }

    private static ApiMessage reassign(Scene scene) {
        var partitions = List.of(new ReassignablePartition().setReplicas(List.of(1)));
        return new AlterPartitionReassignmentsRequestData()
                .setTopics(scene.topics(
                        name -> new ReassignableTopic().setName(name).setPartitions(partitions)));
    }

    private static ApiMessage alterQuota(Scene scene) {
        var entry = new EntryData()
                .setEntity(List.of(new EntityData().setEntityType("user").setEntityName(scene.newName())))
                .setOps(List.of(new OpData().setKey("producer_byte_rate").setValue(1000)));
        return new AlterClientQuotasRequestData().setEntries(List.of(entry));
    }

    private static ApiMessage createUser(Scene scene) {
        var user = new ScramCredentialUpsertion()
                .setName(scene.newName())
                .setMechanism((byte) 1)
                .setIterations(4096)
                .setSalt(new byte[16])
                .setSaltedPassword(new byte[32]);
        return new AlterUserScramCredentialsRequestData().setUpsertions(List.of(user));
    }

    private static ApiMessage describeQuorum() {
        var topic = new TopicData().setTopicName("__cluster_metadata").setPartitions(List.of(new PartitionData()));
        return new DescribeQuorumRequestData().setTopics(List.of(topic));
    }

    private static ApiMessage updateFeature() {
        var request = new UpdateFeaturesRequestData();
        request.featureUpdates()
                .add(new FeatureUpdateKey().setFeature("transaction.version").setMaxVersionLevel((short) 2));
        return request;
    }
}
