/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.group.Bytes;
import io.sluice.actors.group.ConsumerProtocol;
import io.sluice.actors.group.GroupResponse.Described;
import io.sluice.actors.group.GroupResponse.DescribedMember;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.EpochMemberDescribed;
import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.StreamsMemberDescribed;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Describes consumer, share and streams groups for tools. */
final class EpochDescriptions {
    private EpochDescriptions() {}

    static EpochGroupDescribed describe(EpochGroup group) {
        return new EpochGroupDescribed(
                ErrorCode.NONE,
                null,
                group.state().label(),
                group.epoch(),
                group.targetEpoch(),
                group.assignor(),
                group.members().stream().map(EpochDescriptions::describe).toList(),
                group.shareTopics().initialized());
    }

    static StreamsGroupDescribed describeStreams(EpochGroup group) {
        StreamsState streams = group.streams;
        List<StreamsMemberDescribed> members = group.members().stream()
                .map(member -> new StreamsMemberDescribed(
                        member.id,
                        member.profile.instanceId(),
                        member.profile.rackId(),
                        member.epoch(),
                        member.profile.clientId(),
                        member.profile.clientHost(),
                        member.profile.streams(),
                        Tasks.of(member.current.assigned(), streams.names()),
                        Tasks.of(member.target, streams.names())))
                .toList();
        return new StreamsGroupDescribed(
                ErrorCode.NONE,
                null,
                group.state().label(),
                group.epoch(),
                group.targetEpoch(),
                streams.plannedTopology(),
                streams.statuses(),
                members);
    }

    static Described inClassicTerms(EpochGroup group) {
        Bytes inputs = group.streams == null ? null : subscription(group.subscribedTopics());
        List<DescribedMember> members = group.members().stream()
                .map(member -> new DescribedMember(
                        member.id,
                        member.profile.instanceId(),
                        member.profile.clientId(),
                        member.profile.clientHost(),
                        inputs == null ? subscription(member.profile.topics()) : inputs,
                        ClassicFormat.assignment(group, member)))
                .toList();
        return new Described(
                ErrorCode.NONE,
                group.id,
                group.state().label(),
                group.type.label(),
                group.assignor(),
                members,
                group.type);
    }

    private static Bytes subscription(Set<String> topics) {
        return ConsumerProtocol.subscription(new TreeSet<>(topics));
    }

    private static EpochMemberDescribed describe(EpochMember member) {
        Profile profile = member.profile;
        return new EpochMemberDescribed(
                member.id,
                profile.instanceId(),
                profile.rackId(),
                member.epoch(),
                profile.clientId(),
                profile.clientHost(),
                profile.topics().stream().sorted().toList(),
                profile.regex(),
                member.current.assigned(),
                member.target,
                member.isClassic());
    }
}
