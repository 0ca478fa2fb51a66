/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.dispatch;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import com.typesafe.config.Config;
import scala.Option;

/**
 * A mailbox that gives no {@linkplain Weighed large} message to a {@link PartitionCaller}. A caller that runs a mailbox
 * would otherwise process all that it finds there, whoever has sent it. To the caller, the mailbox seems to end before
 * the large message. Akka then sees that messages are left, and schedules it on the dispatcher's threads, so the order
 * of the messages stays.
 */
public final class PartitionMailbox implements MailboxType {
    /** Called by Akka, which finds this class by its name in the configuration. */
    public PartitionMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Messages();
    }

    private static final class Messages implements MessageQueue {
        /** The queue of Akka's default mailbox for typed actors. */
        private final NodeMessageQueue queue = new NodeMessageQueue();

        @Override
        public void enqueue(ActorRef receiver, Envelope envelope) {
            queue.enqueue(receiver, envelope);
        }

        @Override
        public Envelope dequeue() {
            if (Thread.currentThread() instanceof PartitionCaller) {
                Envelope next = queue.peek();
                if (next == null || (next.message() instanceof Weighed message && message.isLarge())) {
                    return null;
                }
            }
            return queue.dequeue();
        }

        @Override
        public int numberOfMessages() {
            return queue.numberOfMessages();
        }

        @Override
        public boolean hasMessages() {
            return queue.hasMessages();
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            queue.cleanUp(owner, deadLetters);
        }
    }
}
