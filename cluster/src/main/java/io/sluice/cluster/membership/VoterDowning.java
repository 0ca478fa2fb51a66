/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberDowned;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.remote.DefaultFailureDetectorRegistry;
import akka.remote.FailureDetector;
import akka.remote.RemoteActorRefProvider;
import akka.remote.UniqueAddress;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import io.sluice.cluster.membership.GoneVotes.Process;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.jdk.javaapi.OptionConverters;

/**
 * Watches the other nodes, tells the other voters whom it sees no more, and does what the {@link DowningRule} says. A node is not seen
 * when its port refuses connections, when it has quarantined this node, or when its heartbeats have been missing for the failure detector's pause while this node was awake itself.
 * It also tells nodes that join which members are no {@link Newcomers}.
 */
final class VoterDowning extends AbstractActorWithTimers {
    private static final Logger LOG = LoggerFactory.getLogger(VoterDowning.class);
    private static final Duration TICK = Duration.ofMillis(100);

    /** Ticks after which messages are repeated, for one may get lost. */
    private static final int REPEAT_TICKS = 10;

    /** A node that was declared dead has this long to learn of it by gossip, and to close its port. */
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(2);

    private enum Tick {
        INSTANCE
    }

    private record RemovalOverdue(Address address) {}

    /** From the {@link ClusterDoor}, by the event stream: a node with the same voters waits to join. */
    record Waiting(int broker) {}

    /** From the {@link ClusterDoor}, by the event stream: this process is up in some cluster. */
    record MemberFound(Address address, long uid) {}

    private final DowningRule rule;
    private final Cluster cluster = Cluster.get(getContext().getSystem());
    private final int self;
    private final Process ownRun;
    private final Newcomers newcomers;
    private final Map<Process, Address> members = new HashMap<>();
    private final Map<Address, ActorRef> sentinels = new HashMap<>();
    private final Set<Address> refused = new HashSet<>();
    private final Set<Process> quarantinedBy = new HashSet<>();
    private final Set<Process> declared = new HashSet<>();

    /** By broker: the uid of its last run that was a member. */
    private final Map<Integer, Long> lastRuns = new HashMap<>();

    private Set<Process> gone = Set.of();
    private final WakingTime waking = new WakingTime(realMs());
    private int ticksToRepeat;
    private boolean over;

    private VoterDowning(DowningRule rule, Duration startPause) {
        this.rule = rule;
        this.self = rule.self();
        this.ownRun = new Process(self, cluster.selfUniqueAddress().longUid());
        this.newcomers = new Newcomers(ownRun, startPause.toMillis());
    }

    static Props props(DowningRule rule, Duration startPause) {
        return Props.create(VoterDowning.class, () -> new VoterDowning(rule, startPause));
    }

    @Override
    public void preStart() {
        cluster.subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), MemberEvent.class);
        getContext().getSystem().getEventStream().subscribe(getSelf(), ThisActorSystemQuarantinedEvent.class);
        getContext().getSystem().getEventStream().subscribe(getSelf(), Waiting.class);
        getContext().getSystem().getEventStream().subscribe(getSelf(), MemberFound.class);
        // not at a fixed rate: after a pause of this node those would come all at once
        getTimers().startTimerWithFixedDelay(Tick.INSTANCE, Tick.INSTANCE, TICK);
    }

    @Override
    public void postStop() {
        cluster.unsubscribe(getSelf());
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(MemberEvent.class, this::onMember)
                .match(PortSentinel.PortState.class, this::onPort)
                .match(ThisActorSystemQuarantinedEvent.class, event -> onQuarantine(event.remoteAddress()))
                .match(RemovalOverdue.class, overdue -> onRemovalOverdue(overdue.address()))
                .match(GoneVotes.class, this::onVotes)
                .match(Waiting.class, waiting -> down(rule.deadWith(waiting.broker(), members.keySet(), gone)))
                .match(MemberFound.class, found -> onMemberFound(found.address(), found.uid()))
                .match(SettledNodes.class, nodes -> newcomers.told(nodes.settled()))
                .matchEquals(Tick.INSTANCE, tick -> onTick())
                .build();
    }

    private void onMember(MemberEvent event) {
        Member member = event.member();
        if (member.uniqueAddress().equals(cluster.selfUniqueAddress())) {
            newcomers.joined(ownRun, wakingMs());
        }
        OptionalInt broker = Peers.brokerOf(member);
        if (broker.isEmpty() || broker.getAsInt() == self) {
            return;
        }
        Process process = new Process(broker.getAsInt(), member.uniqueAddress().longUid());
        lastRuns.put(process.broker(), process.uid());
        if (event instanceof MemberDowned) {
            members.remove(process);
            newcomers.left(process);
            getTimers().startTimerWithFixedDelay(process, new RemovalOverdue(member.address()), REMOVAL_TIMEOUT);
        } else if (event instanceof MemberRemoved removed) {
            getTimers().cancel(process);
            if (removed.previousStatus().equals(MemberStatus.down())) {
                quarantine(member.address(), process);
            }
            declared.remove(process);
            quarantinedBy.remove(process);
            members.remove(process);
            newcomers.left(process);
            forget(member.address());
        } else if (members.put(process, member.address()) == null) {
            sentinels.computeIfAbsent(member.address(), address -> getContext().actorOf(PortSentinel.props(address)));
            newcomers.joined(process, wakingMs());
            rule.joined(process.broker());
            tellSettled(member.address());
        }
        look();
    }

    private void forget(Address address) {
        ActorRef sentinel = members.containsValue(address) ? null : sentinels.remove(address);
        if (sentinel != null) {
            getContext().stop(sentinel);
            refused.remove(address);
        }
    }

    private void onPort(PortSentinel.PortState port) {
        if (!sentinels.containsKey(port.address())) {
            return;
        }
        if (port.refused()) {
            refused.add(port.address());
        } else if (members.containsValue(port.address())) {
            refused.remove(port.address());
        } else {
            // The one that was declared dead has ended. Its next run is there already, and comes in once the former one
            // is removed.
            return;
        }
        LOG.debug("{} {}", port.address(), port.refused() ? "refuses connections" : "accepts connections");
        // Akka removes a dead member only when it sees it no more itself.
        detector(port.address()).refused(port.refused());
        look();
    }

    /**
     * The next run of a dead member may open the port before anybody has seen it refuse, and cannot join until the member is removed.
     * This makes no detector, because one that is made just after the removal would count against the next run.
     */
    private void onRemovalOverdue(Address address) {
        existingDetector(address).ifPresent(detector -> detector.refused(true));
    }

    /**
     * A process that was declared dead may still run. It is removed before gossip can tell it, and the start pause may hide the silence that follows.
     * Akka's own quarantine comes later and drops its messages without a word. This one answers them with a {@link ThisActorSystemQuarantinedEvent}.
     */
    private void quarantine(Address address, Process dead) {
        ((RemoteActorRefProvider) cluster.system().provider())
                .quarantine(address, Option.apply(dead.uid()), "broker " + dead.broker() + " was declared dead");
    }

    /** It counts against the sender only, because a node that is stopping may quarantine others too. */
    private void onQuarantine(UniqueAddress sender) {
        members.keySet().stream()
                .filter(process -> process.uid() == sender.uid())
                .forEach(quarantinedBy::add);
        if (cluster.selfMember().status() == MemberStatus.up()) {
            onMemberFound(sender.address(), sender.uid());
        }
        look();
    }

    private boolean refuses(Process member) {
        return refused.contains(members.get(member)) || quarantinedBy.contains(member);
    }

    private void onVotes(GoneVotes votes) {
        members.forEach((process, address) -> {
            if (process.broker() == votes.from() && rule.voted(votes)) {
                tellVotes(process, address);
            }
        });
        act();
    }

    /** The others may have founded a cluster while they could not reach this node. Two clusters never merge. */
    private void onMemberFound(Address address, long uid) {
        boolean known =
                lastRuns.containsValue(uid) || members.keySet().stream().anyMatch(member -> member.uid() == uid);
        if (!over && !known && !rule.seesMajority(members.keySet(), gone)) {
            over = true;
            LOG.error(
                    "stopping: this node has no majority of the voters, and the node at {} is in a cluster without it; start it again to join that cluster",
                    Seeds.hostPort(address));
            cluster.down(cluster.selfAddress());
        }
    }

    private void onTick() {
        look();
        if (--ticksToRepeat > 0) {
            return;
        }
        ticksToRepeat = REPEAT_TICKS;
        members.forEach((process, address) -> {
            if (rule.repeatsTo(process.broker(), gone)) {
                tellVotes(process, address);
            }
            if (newcomers.isNew(process, wakingMs())) {
                tellSettled(address);
            }
        });
        if (!rule.seesMajority(members.keySet(), gone)) {
            getContext().getSystem().getEventStream().publish(ClusterDoor.NoMajority.INSTANCE);
        }
    }

    private void tellSettled(Address newcomer) {
        Set<Process> settled = newcomers.settled(wakingMs());
        if (!settled.isEmpty()) {
            tell(newcomer, new SettledNodes(self, settled));
        }
    }

    private void tell(Address node, Object message) {
        getContext()
                .actorSelection(node + getSelf().path().toStringWithoutAddress())
                .tell(message, getSelf());
    }

    /** Looks whom this node sees, tells the others if that has changed, and acts. */
    private void look() {
        Set<Process> now = new HashSet<>();
        long nowMs = wakingMs();
        members.forEach((process, address) -> {
            existingDetector(address).ifPresent(detector -> detector.settled(!newcomers.isNew(process, nowMs)));
            boolean silent = cluster.failureDetector().isMonitoring(address)
                    && !cluster.failureDetector().isAvailable(address);
            if (silent || refuses(process)) {
                now.add(process);
            }
        });
        boolean tells = rule.refresh();
        if (!now.equals(gone)) {
            gone = now;
            LOG.info("brokers that this node can't reach: {}", brokers(gone));
            tells |= rule.isVoter();
        }
        if (tells) {
            members.forEach(this::tellVotes);
        }
        rule.quarantined(!quarantinedBy.isEmpty());
        act();
    }

    private void tellVotes(Process member, Address address) {
        tell(address, rule.votesFor(member.broker(), gone));
    }

    private void down(Set<Process> processes) {
        for (Process dead : processes) {
            if (!over && declared.add(dead)) {
                LOG.warn("removing broker {} from the cluster: a majority of the voters can't reach it", dead.broker());
                cluster.down(members.get(dead));
            }
        }
    }

    private void act() {
        if (over) {
            return;
        }
        Set<Process> all = Set.copyOf(members.keySet());
        down(rule.dead(all, gone));
        Set<Process> refusing = new HashSet<>(gone);
        refusing.removeIf(process -> !refuses(process));
        long nowMs = wakingMs();
        if (rule.isCutOff(all, newcomers.surelyGone(gone, refusing, nowMs), nowMs)) {
            over = true;
            LOG.error(
                    "stopping: this node can reach only {} of the voters, {} are needed; unreachable brokers: {}",
                    rule.votersSeen(all, gone),
                    rule.majority(),
                    brokers(gone));
            cluster.down(cluster.selfAddress());
        }
    }

    private long wakingMs() {
        return waking.at(realMs());
    }

    private static long realMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private static Set<Integer> brokers(Set<Process> processes) {
        Set<Integer> brokers = new TreeSet<>();
        processes.forEach(process -> brokers.add(process.broker()));
        return brokers;
    }

    private DefaultFailureDetectorRegistry<Address> detectors() {
        return (DefaultFailureDetectorRegistry<Address>) cluster.failureDetector();
    }

    private Optional<PortAwareFailureDetector> existingDetector(Address address) {
        return OptionConverters.toJava(detectors().failureDetector(address)).map(PortAwareFailureDetector.class::cast);
    }

    private PortAwareFailureDetector detector(Address address) {
        // Heartbeats make the detector; one that is not there yet is made as if there had been one.
        DefaultFailureDetectorRegistry<Address> registry = detectors();
        Option<FailureDetector> detector = registry.failureDetector(address);
        if (detector.isEmpty()) {
            registry.heartbeat(address);
            detector = registry.failureDetector(address);
        }
        return (PortAwareFailureDetector) detector.get();
    }
}
