/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import io.sluice.actors.tree.Branch;
import io.sluice.cluster.membership.DoorMessage.Knock;
import io.sluice.cluster.membership.DoorMessage.Opened;
import io.sluice.cluster.membership.DoorMessage.Refused;
import io.sluice.cluster.membership.DoorMessage.Waits;
import io.sluice.settings.ClusterSettings.HostPort;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way into the cluster. A node that starts knocks at the seeds until one that is in the cluster lets it in, or refuses it for good;
 * where all wait, the {@link JoinRule} says who begins. Afterwards the node answers those that knock at it.
 *
 * <p>A node is refused if its version is below the baseline, if its data is another cluster's, if it insists on
 * other voters, or if its number is taken by a node that lives.
 */
public final class ClusterDoor extends AbstractOnMessageBehavior<ClusterDoor.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDoor.class);
    private static final String NAME = "cluster-door";
    private static final String DISPATCHER = "sluice.cluster-dispatcher";
    private static final Duration TICK = Duration.ofMillis(100);

    private static final long ORIGIN_NANOS = System.nanoTime();

    /** Before it begins a cluster a node listens for one. */
    public static final Duration LISTEN = Duration.ofMillis(500);

    private static final long SAY_SO_MS = 10_000;

    /** Silent seeds are probed so long before the log tells of them. */
    private static final long PROBE_AHEAD_MS = 3_000;

    /** A node that a flag makes the only voter waits so long for a seed that runs but does not answer. */
    private static final long SILENT_SEED_MS = 9_000;

    /** How often others are looked for. */
    private static final long LOOK_MS = 1_000;

    /** What the door is told. */
    public sealed interface Command permits DoorMessage, Outdated, Own, NoMajority, Found, NotFound, Probed {}

    /** From {@link VoterDowning}, by the event stream: time to ask the seeds whether there is another cluster. */
    enum NoMajority implements Command {
        INSTANCE
    }

    /**
     * A message from a node whose version is below the baseline.
     *
     * @param admits whether the sender is in a cluster, and would let this node in
     */
    record Outdated(int from, String host, int port, boolean admits) implements Command {}

    private record Probed(Address seed, SeedProbe probe) implements Command {}

    private enum Own implements Command {
        TICK
    }

    private record Found(List<Address> seeds) implements Command {}

    private record NotFound(Throwable why) implements Command {}

    /**
     * Who is at the door.
     *
     * @param clusterId of this node's data, null as long as it has none
     * @param hasMetadata whether its data folder has any of the metadata log
     * @param listen how long it listens for a cluster before it begins one
     */
    public record Visitor(
            int broker, SeedSource seeds, Supplier<String> clusterId, boolean hasMetadata, Duration listen) {}

    private final Visitor visitor;
    private final TimerScheduler<Command> timers;
    private final CompletableFuture<Void> entered;
    private final ActorRefResolver resolver;
    private final Cluster cluster;
    private final Address here;
    private final HostPort at;
    private final JoinRule rule;
    private final Seeds seeds;
    private final Set<Address> refused = new TreeSet<>(Member.addressOrdering());
    private long saidAtMs = nowMs();
    private long mayBeginAtMs = Long.MAX_VALUE;
    private long probeAtMs = nowMs() + SAY_SO_MS - PROBE_AHEAD_MS;
    private boolean looks;
    private long lookedAtMs;
    private String notFound = "";

    private ClusterDoor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Visitor visitor,
            CompletableFuture<Void> entered) {
        super(context);
        this.visitor = visitor;
        this.timers = timers;
        this.entered = entered;
        this.resolver = ActorRefResolver.get(context.getSystem());
        this.cluster = Cluster.get(context.getSystem());
        this.here = cluster.selfAddress();
        this.at = Seeds.hostPort(here);
        this.seeds = new Seeds(here);
        this.rule = new JoinRule(
                visitor.broker(), new DiskVoterStore(cluster.system()), visitor.clusterId(), visitor.hasMetadata());
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        NoMajority.class, context.getSelf().narrow()));
        timers.startTimerWithFixedDelay(Own.TICK, TICK);
        look();
    }

    /**
     * Knocks.
     *
     * @return completes when this node is in the cluster, or with a {@link RefusedException}
     */
    public static CompletionStage<Void> enter(Branch parent, Visitor visitor) {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        Behavior<Command> behavior = Behaviors.withTimers(
                timers -> Behaviors.setup(context -> new ClusterDoor(context, timers, visitor, entered)));
        return parent.spawn(behavior, NAME, DispatcherSelector.fromConfig(DISPATCHER))
                .thenCompose(_ -> entered);
    }

    /** The cluster is none for this node; the message says why, in one line. */
    public static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RefusedException(String why) {
            super(why);
        }
    }

    @Override
    public Behavior<Command> onMessage(Command message) {
        if (message instanceof Knock knock) {
            answer(knock);
        } else if (message instanceof Opened opened) {
            onOpened(opened);
        } else if (message instanceof Probed probed) {
            seeds.probed(probed.seed(), probed.probe(), nowMs());
        } else if (message instanceof NoMajority) {
            if (isIn()) {
                knock();
                lookAgain();
            }
        } else if (message instanceof Waits waits) {
            onWaits(waits);
        } else if (message instanceof Found found) {
            onFound(found.seeds());
        } else if (message instanceof NotFound failed) {
            onNotFound(failed.why());
        } else if (message instanceof Refused refused) {
            giveUp(refused.why());
        } else if (message instanceof Outdated outdated) {
            onOutdated(outdated);
        } else {
            tick();
        }
        return this;
    }

    private void giveUp(String why) {
        if (!isIn()) {
            timers.cancel(Own.TICK);
            entered.completeExceptionally(new RefusedException(why));
        }
    }

    private void onOutdated(Outdated other) {
        String why = "node " + other.from() + " runs an earlier version of Sluice than node " + visitor.broker()
                + ", and they can't run together: stop all nodes, upgrade them, and start them again";
        if (other.admits()) {
            giveUp(why);
        } else {
            refuse(other.from(), other.host(), other.port(), why);
        }
    }

    private void look() {
        looks = true;
        lookedAtMs = nowMs();
        getContext()
                .pipeToSelf(
                        visitor.seeds().find(),
                        (found, failure) -> failure == null ? new Found(found) : new NotFound(failure));
    }

    private void lookAgain() {
        if (!looks && nowMs() - lookedAtMs >= LOOK_MS) {
            look();
        }
    }

    private void onFound(List<Address> found) {
        looks = false;
        notFound = "";
        int before = seeds.addresses().size();
        found.forEach(seeds::add);
        if (mayBeginAtMs == Long.MAX_VALUE) {
            mayBeginAtMs = seeds.addresses().isEmpty()
                    ? nowMs()
                    : nowMs() + visitor.listen().toMillis();
        }
        if (seeds.addresses().size() > before && waits()) {
            knock();
            if (rule.isOnlyVoterByFlag()) {
                probe();
            }
        }
    }

    private void probe() {
        Executor blocking = getContext().getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        for (Address seed : seeds.startProbes(nowMs())) {
            HostPort target = Seeds.hostPort(seed);
            getContext()
                    .pipeToSelf(
                            CompletableFuture.supplyAsync(
                                    () -> SeedProbe.of(new InetSocketAddress(target.host(), target.port())), blocking),
                            (probe, failure) -> new Probed(
                                    seed,
                                    failure == null
                                            ? probe
                                            : new SeedProbe(false, "can't be reached (" + failure + ")")));
        }
    }

    private void onNotFound(Throwable why) {
        looks = false;
        Throwable cause = why instanceof CompletionException && why.getCause() != null ? why.getCause() : why;
        if (!String.valueOf(cause.getMessage()).equals(notFound)) {
            notFound = String.valueOf(cause.getMessage());
            LOG.warn("can't find other nodes: {}", notFound);
        }
    }

    private void onWaits(Waits waits) {
        if (waits()) {
            rule.onWaits(waits.from(), waits.supports(), waits.view(), nowMs());
            seeds.answered(
                    address(waits.host(), waits.port()), "is node " + waits.from() + " and " + state(waits), nowMs());
            formIfMay();
        }
    }

    private String state(Waits waits) {
        VoterView theirs = waits.view();
        if (theirs.isForeignTo(view())) {
            return "belongs to another cluster, " + theirs.clusterId();
        } else if (waits.supports() == Waits.A_CLUSTER) {
            return "is joining, or its cluster still has a member with this node's number";
        }
        return theirs.ids().isEmpty() || theirs.agreesWith(view())
                ? "waits too"
                : "waits with the voters " + theirs.ids();
    }

    private void onOpened(Opened opened) {
        Address member = address(opened.host(), opened.port());
        if (waits()) {
            seeds.answered(
                    member,
                    "is node " + opened.from()
                            + " and in the cluster, which admits nodes only while its members reach each other",
                    nowMs());
            if (rule.onOpened(opened.from(), opened.view(), nowMs())) {
                join(member);
            }
        } else if (isIn()) {
            rule.hearAsMember(opened.view(), nowMs());
            publish(new VoterDowning.MemberFound(member, opened.uid()));
        }
    }

    private void publish(Object event) {
        cluster.system().getEventStream().publish(event);
    }

    private VoterView view() {
        return rule.view(nowMs());
    }

    /** A node that was refused, or is leaving, is not in the cluster either. */
    private boolean waits() {
        return !isIn() && !entered.isDone();
    }

    private boolean isIn() {
        return cluster.selfMember().status() == MemberStatus.up();
    }

    private void tick() {
        if (isIn() && !rule.isStoring()) {
            timers.cancel(Own.TICK);
            olderTwin()
                    .ifPresentOrElse(
                            twin -> entered.completeExceptionally(new RefusedException(taken(visitor.broker(), twin))),
                            () -> entered.complete(null));
            return;
        } else if (cluster.selfMember().status() == MemberStatus.joining() && rule.givesUp(nowMs())) {
            timers.cancel(Own.TICK);
            LOG.warn("starting again: a member has let this node join, but the others have not confirmed it");
            cluster.down(here);
            return;
        }
        knock();
        formIfMay();
        lookAgain();
        if (nowMs() >= probeAtMs) {
            probeAtMs = Long.MAX_VALUE;
            probe();
        }
        if (nowMs() - saidAtMs >= SAY_SO_MS) {
            saidAtMs = nowMs();
            probeAtMs = saidAtMs + SAY_SO_MS - PROBE_AHEAD_MS;
            LOG.warn("waiting to join the cluster{}: {}", alternative(), seeds.describe());
        }
    }

    private String alternative() {
        List<Integer> voters = view().ids();
        if (voters.isEmpty()) {
            return " (to found one, start its first nodes with --voters)";
        } else if (rule.votersLackMetadata()) {
            return " (other nodes have its data, but none of the voters " + voters
                    + " that run; check --data, or see docs/guides/lost-nodes.md)";
        }
        return ", or for " + (visitor.clusterId().get() == null ? "all" : "a majority") + " of the voters " + voters;
    }

    /** Real time, not ticks: those come late on a busy machine, just when it matters. */
    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ORIGIN_NANOS);
    }

    private void knock() {
        Knock knock = new Knock(visitor.broker(), at.host(), at.port(), view(), isIn());
        seeds.addresses().forEach(address -> doorOf(address).tell(knock));
    }

    private void formIfMay() {
        if (waits() && hasListened() && rule.founds(nowMs())) {
            join(here);
        }
    }

    /** The flag may be from before the cluster grew, and a node that has just started is slow to get its first answer. */
    private boolean hasListened() {
        boolean doubts = rule.isOnlyVoterByFlag() && !seeds.areAccountedFor();
        return nowMs() - (doubts ? SILENT_SEED_MS : 0) >= mayBeginAtMs;
    }

    private void join(Address address) {
        LOG.info("joining the cluster at {}", address);
        cluster.join(address);
    }

    private void answer(Knock knock) {
        ActorRef<Command> door = doorOf(address(knock.host(), knock.port()));
        if (isIn()) {
            if (rule.hearAsMember(knock.view(), nowMs())) {
                objection(knock.view())
                        .ifPresentOrElse(
                                why -> refuse(knock.from(), knock.host(), knock.port(), why), () -> admit(knock, door));
            }
        } else if (waits() && !knock.member() && knock.from() != visitor.broker()) {
            int supports = rule.onKnock(knock.from(), knock.view(), nowMs());
            door.tell(new Waits(visitor.broker(), at.host(), at.port(), supports, view()));
            if (!knock.view().isForeignTo(view())) {
                seeds.add(address(knock.host(), knock.port()));
            }
        }
    }

    private void admit(Knock knock, ActorRef<Command> door) {
        if (!knock.member() && knock.view().agreesWith(view())) {
            publish(new VoterDowning.Waiting(knock.from()));
        }
        Optional<Member> holder = knock.member() ? Optional.empty() : holder(knock);
        if (holder.isPresent()) {
            passOn(knock, holder.get(), door);
        } else {
            door.tell(new Opened(
                    visitor.broker(),
                    at.host(),
                    at.port(),
                    view(),
                    cluster.selfUniqueAddress().longUid()));
        }
    }

    private Optional<String> objection(VoterView theirs) {
        VoterView own = view();
        if (theirs.isForeignTo(own)) {
            return Optional.of("this node's data belongs to cluster " + theirs.clusterId() + ", but the nodes at " + at
                    + " belong to cluster " + own.clusterId());
        } else if (!rule.conflictsWith(theirs, nowMs())) {
            return Optional.empty();
        } else if (theirs.isStored()) {
            return Optional.of("this node's data has the voters " + theirs.ids() + ", but the node at " + at
                    + " was started with " + own.ids() + " (--voters)");
        }
        return Optional.of("this node was started with the voters " + theirs.ids() + ", but the cluster has "
                + own.ids() + " (--voters)");
    }

    private void refuse(int broker, String host, int port, String why) {
        Address address = address(host, port);
        if (refused.add(address)) {
            LOG.warn("refused to let broker {} at {}:{} join: {}", broker, host, port, why);
        }
        doorOf(address).tell(new Refused(visitor.broker(), why));
    }

    /** Only the one that has the number can say that it lives: it may have died just now, and has yet to be declared dead. */
    private void passOn(Knock knock, Member holder, ActorRef<Command> door) {
        if (holder.uniqueAddress().equals(cluster.selfMember().uniqueAddress())) {
            refuse(knock.from(), knock.host(), knock.port(), taken(knock.from(), holder));
            return;
        }
        doorOf(holder.address()).tell(knock);
        door.tell(new Waits(visitor.broker(), at.host(), at.port(), Waits.A_CLUSTER, view()));
    }

    /** Two processes with one number may get in at the same moment: whoever came later goes. */
    private Optional<Member> olderTwin() {
        Member self = cluster.selfMember();
        for (Member member : cluster.state().getMembers()) {
            OptionalInt broker = Peers.brokerOf(member);
            if (!member.uniqueAddress().equals(self.uniqueAddress())
                    && broker.isPresent()
                    && broker.getAsInt() == visitor.broker()
                    && member.status() == MemberStatus.up()
                    && member.isOlderThan(self)) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    private static String taken(int broker, Member by) {
        return "broker " + broker + " is already running at "
                + by.address().getHost().orElse("") + ":"
                + by.address().getPort().orElse(0) + ": choose another node number with --node";
    }

    /** Another process with the number of the one that knocks. At the same address it is an earlier run, which makes room by itself. */
    private Optional<Member> holder(Knock knock) {
        Address theirs = address(knock.host(), knock.port());
        for (Member member : cluster.state().getMembers()) {
            OptionalInt broker = Peers.brokerOf(member);
            if (broker.isPresent() && broker.getAsInt() == knock.from() && !Objects.equals(member.address(), theirs)) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    private Address address(String host, int port) {
        return new Address(here.protocol(), here.system(), host, port);
    }

    private ActorRef<Command> doorOf(Address address) {
        return resolver.resolveActorRef(address + getContext().getSelf().path().toStringWithoutAddress());
    }
}
