/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.Beat.beat;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.Answer;
import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.EpochMemberDescribed;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.record.GroupEvent.PartSaved;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.log.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Consumers and their coordinator on a network that delays and loses messages. Members crash, leave and resubscribe, topics grow, and the coordinator fails over
 * to a compacted log without its uncommitted events. No partition may ever have two readers, and once the faults end, every member must reach its target.
 */
final class MemberSimulation {
    /** Mistakes that are planted at the edge of the shard, to prove that the simulation finds them. */
    enum Mistake {
        NONE,
        GIVING_BEFORE_REVOCATION,
        ANSWERING_BEFORE_COMMIT,
        NOT_STORING_REVOCATIONS,
        NOT_REPEATING_LOST_ASSIGNMENTS
    }

    private static final int STEPS = 1_200;
    private static final List<String> TOPICS = List.of("t", "u");

    private final TestCoordinator coordinator = new TestCoordinator();
    private final Queue<Effects<GroupEvent>> uncommitted = new ArrayDeque<>();
    private final List<Client> clients = new ArrayList<>();
    private final Random random;
    private final Mistake mistake;
    private int started;

    MemberSimulation(long seed, Mistake mistake) {
        this.random = new Random(seed);
        this.mistake = mistake;
        TOPICS.forEach(topic -> coordinator.resize(topic, 4));
        for (int i = 0; i < 4; i++) {
            clients.add(new Client(i == 0 ? "static" : null));
        }
    }

    void run() {
        for (int i = 0; i < STEPS; i++) {
            step();
            collect();
            checkReaders();
        }
        calmRounds(40);
        EpochGroupDescribed group = coordinator.describe();
        assertThat(group.state()).isEqualTo("Stable");
        assertThat(group.members().stream()
                        .collect(Collectors.toMap(EpochMemberDescribed::memberId, EpochMemberDescribed::target)))
                .as("members reach their targets")
                .isEqualTo(clients.stream().collect(Collectors.toMap(client -> client.id, client -> client.reading)));
        int subscribed = TOPICS.stream()
                .filter(topic -> clients.stream().anyMatch(client -> client.byRegex || client.topic.equals(topic)))
                .mapToInt(this::partitionsOf)
                .sum();
        assertThat(clients.stream().mapToInt(client -> client.reading.size()).sum())
                .as("partitions that are read")
                .isEqualTo(subscribed);
        coordinator.log.clear();
        calmRounds(2);
        assertThat(coordinator.log).as("events without a change").isEmpty();
    }

    private void step() {
        Client client = clients.get(random.nextInt(clients.size()));
        int dice = random.nextInt(200);
        if (dice < 130) {
            client.proceed();
        } else if (dice < 155) {
            commitOne();
        } else if (dice < 167) {
            client.reading = client.assigned;
        } else if (dice < 175) {
            coordinator.completeWork();
        } else if (dice < 183) {
            pass(random.nextInt(1_000));
        } else if (dice < 191) {
            client.disconnect();
        } else if (dice < 194) {
            client.resubscribe();
        } else if (dice < 196) {
            client.restart(random.nextInt(4) > 0);
        } else if (dice < 197) {
            coordinator.resize(client.topic, partitionsOf(client.topic) + 1);
        } else {
            uncommitted.clear();
            clients.forEach(Client::disconnect);
            coordinator.compact(random);
            coordinator.failOver();
        }
    }

    private void calmRounds(int rounds) {
        for (int round = 0; round < rounds; round++) {
            pass(2_000);
            for (Client client : clients) {
                for (int phase = 0; phase < 3; phase++) {
                    client.proceed();
                    coordinator.completeWork();
                    collect();
                    while (!uncommitted.isEmpty()) {
                        commitOne();
                    }
                    checkReaders();
                }
                client.reading = client.assigned;
            }
        }
    }

    private int partitionsOf(String topic) {
        return coordinator.topic(topic).orElseThrow().partitions();
    }

    /** The protocol assumes that a member stops reading before the coordinator gives up on it. */
    private void pass(int ms) {
        coordinator.nowMs += ms;
        for (Client client : clients) {
            if (client.epoch > 0 && coordinator.nowMs - client.upToDateMs >= Beat.REBALANCE_TIMEOUT_MS) {
                client.rejoin();
            }
        }
        coordinator.shard.advance(coordinator.nowMs);
    }

    private void collect() {
        Effects<GroupEvent> effects = coordinator.shard.drain();
        if (mistake == Mistake.ANSWERING_BEFORE_COMMIT) {
            effects.answers().forEach(Answer::give);
            effects = new Effects<>(effects.events(), List.of());
        }
        if (!effects.isEmpty()) {
            uncommitted.add(effects);
        }
    }

    private void commitOne() {
        Effects<GroupEvent> effects = uncommitted.poll();
        if (effects != null) {
            effects.events().forEach(event -> coordinator.log.add(stored(event)));
            effects.answers().forEach(Answer::give);
        }
    }

    private GroupEvent stored(GroupEvent event) {
        if (mistake == Mistake.NOT_STORING_REVOCATIONS
                && event instanceof PartSaved part
                && part.value() instanceof Current now) {
            return new PartSaved(
                    part.key(),
                    new Current(
                            now.epoch(),
                            now.previousEpoch(),
                            now.progress(),
                            now.assigned(),
                            PartitionSet.EMPTY,
                            now.since()));
        }
        return event;
    }

    private void checkReaders() {
        for (int i = 0; i < clients.size(); i++) {
            for (Client other : clients.subList(0, i)) {
                if (other.reading.overlaps(clients.get(i).reading)) {
                    throw new AssertionError("a partition has two readers: " + other.id + " and " + clients.get(i).id);
                }
            }
        }
    }

    /** Reads new partitions at once, and takes its time to revoke. */
    private final class Client {
        final String instance;
        String id;
        int epoch;
        String topic;
        boolean byRegex;
        PartitionSet assigned;
        PartitionSet reading;
        long upToDateMs;

        /** What the coordinator has been told; null if the next request must be a full one. */
        private PartitionSet reported;

        private EpochHeartbeat request;
        private long sentMs;

        /** Null until the request has arrived. */
        private List<Assigned> response;

        Client(String instance) {
            this.instance = instance;
            resubscribe();
            restart(false);
        }

        void proceed() {
            if (request == null) {
                send();
            } else if (response == null) {
                response = new ArrayList<>();
                coordinator.shard.handle(request, response::add, coordinator.nowMs);
            } else if (!response.isEmpty()) {
                receive(response.get(0));
            }
        }

        private void send() {
            Beat beat = beat(id, epoch).instance(instance);
            if (reported == null) {
                beat.withTimeout().topics(topic).regex(byRegex ? "[tu]" : "");
            }
            if (mistake == Mistake.GIVING_BEFORE_REVOCATION) {
                beat.owning(PartitionSet.EMPTY);
            } else if (!reading.equals(reported)) {
                beat.owning(reading);
            }
            reported = reading;
            request = beat.build();
            sentMs = coordinator.nowMs;
        }

        private void receive(Assigned answer) {
            if (answer.error() != ErrorCode.NONE) {
                rejoin();
                return;
            }
            boolean omitted =
                    mistake == Mistake.NOT_REPEATING_LOST_ASSIGNMENTS && epoch > 0 && request.topics() != null;
            if (answer.assignment() != null && !omitted) {
                assigned = answer.assignment();
                reading = reading.plus(assigned);
            }
            if (reported != null && reported.minus(assigned).isEmpty()) {
                upToDateMs = sentMs;
            }
            epoch = answer.memberEpoch();
            request = null;
            response = null;
        }

        void disconnect() {
            request = null;
            response = null;
            reported = null;
        }

        void resubscribe() {
            topic = TOPICS.get(random.nextInt(TOPICS.size()));
            byRegex = random.nextBoolean();
            reported = null;
        }

        void rejoin() {
            epoch = 0;
            assigned = PartitionSet.EMPTY;
            reading = PartitionSet.EMPTY;
            disconnect();
        }

        void restart(boolean leaves) {
            if (leaves) {
                coordinator.shard.handle(
                        beat(id, instance == null ? -1 : -2).instance(instance).build(),
                        ignored -> {},
                        coordinator.nowMs);
            }
            id = "m" + started++;
            rejoin();
        }
    }
}
