/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.dispatch;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import com.typesafe.config.Config;
import scala.Option;

/**
 * A mailbox that gives no {@linkplain Weighed large} message to a {@link PartitionCaller}. A caller that runs a mailbox
 * would otherwise process all that it finds there, whoever has sent it. To the caller, the mailbox seems to end before
 * the large message. Akka then sees that messages are left, and schedules it on the dispatcher's threads, so the order
 * of the messages stays. In the same way, only a {@link DiskThread} gets {@link DiskWork}.
 */
public final class PartitionMailbox implements MailboxType {
    /** Called by Akka, which finds this class by its name in the configuration. */
    public PartitionMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Messages();
    }

    /** Only the thread that schedules a task may ask, because no other one takes messages from it then. */
    static boolean beginsWithDiskWork(Runnable task) {
        if (task instanceof Mailbox mailbox && mailbox.messageQueue() instanceof Messages messages) {
            Envelope next = messages.queue.peek();
            return next != null && next.message() instanceof DiskWork;
        }
        return false;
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
            Envelope next = queue.peek();
            return next != null && mayProcess(Thread.currentThread(), next.message()) ? queue.dequeue() : null;
        }

        private static boolean mayProcess(Thread thread, Object message) {
            if (message instanceof DiskWork) {
                return thread instanceof DiskThread;
            }
            return !(thread instanceof PartitionCaller && message instanceof Weighed weighed && weighed.isLarge());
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
