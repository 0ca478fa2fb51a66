/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.state.OffsetRanges;
import io.sluice.mqtt.state.StateFields;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;

/**
 * The binary form of a stored session. {@link StateFields} has the other types.
 *
 * <pre>
 *   session   client, optional owner, i64 sinceMs, i64 expirySeconds, flag resumed, i64 version, optional will,
 *             optional (string topic, i64 number) of a will that is due, state, backlog
 *   client    identity (see {@link Identity}), bytes address, string listener, i8 protocol version
 *   owner     i32 node, i64 incarnation, i64 connectionId
 *   will      string topic, bytes payload, i8 qos, flag retain, string clientId, optional i32 payloadFormat,
 *             optional i64 expirySeconds, string contentType, string responseTopic, optional bytes correlationData,
 *             list of (string name, string value), i64 delaySeconds
 * </pre>
 */
final class SessionFields {
    private SessionFields() {}

    static byte[] encode(StoredSession session) {
        ByteWriter out = new ByteWriter();
        writeClient(out, session.client);
        StateFields.writeOptional(out, session.owner, SessionFields::writeOwner);
        out.i64(session.sinceMs)
                .i64(session.expirySeconds)
                .i8(session.resumed ? 1 : 0)
                .i64(session.version);
        StateFields.writeOptional(out, session.will, SessionFields::writeWill);
        StateFields.writeOptional(
                out, session.dueWill, (to, due) -> to.string(due.topic()).i64(due.number()));
        StateFields.write(out, session.state);
        StateFields.writeBacklog(out, session.backlog);
        return out.toBytes();
    }

    static StoredSession decode(String clientId, byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            StoredSession session = new StoredSession(clientId);
            session.client = readClient(in);
            session.owner = StateFields.readOptional(in, SessionFields::readOwner);
            session.sinceMs = in.i64();
            session.expirySeconds = in.i64();
            session.resumed = StateFields.flag(in);
            session.version = in.i64();
            session.will = StateFields.readOptional(in, SessionFields::readWill);
            session.dueWill =
                    StateFields.readOptional(in, from -> new StoredSession.DueWill(from.string(), from.i64()));
            session.state = StateFields.read(in);
            Map<PartitionId, OffsetRanges> backlog = StateFields.readBacklog(in);
            session.backlog = backlog.isEmpty() ? Map.of() : backlog;
            return session;
        });
    }

    static void writeClient(ByteWriter out, Client client) {
        client.login().identity().write(out);
        out.bytes(client.login().address().getAddress())
                .string(client.login().listener())
                .i8(client.version());
    }

    static Client readClient(ByteReader in) {
        try {
            return new Client(
                    new Session(Identity.read(in), InetAddress.getByAddress(in.bytes()), in.string()), in.i8());
        } catch (UnknownHostException wrongLength) {
            throw new MetadataFormatException("an address has neither 4 nor 16 bytes");
        }
    }

    static void writeOwner(ByteWriter out, Owner owner) {
        out.i32(owner.process().node()).i64(owner.process().incarnation()).i64(owner.connectionId());
    }

    static Owner readOwner(ByteReader in) {
        return new Owner(new Owner.NodeProcess(in.i32(), in.i64()), in.i64());
    }

    static void writeWill(ByteWriter out, Will will) {
        Message message = will.message();
        MessageProperties properties = message.properties();
        out.string(message.topic())
                .bytes(message.payload())
                .i8(message.qos())
                .i8(message.retain() ? 1 : 0)
                .string(message.clientId());
        StateFields.writeOptional(out, properties.payloadFormat(), ByteWriter::i32);
        StateFields.writeOptional(out, properties.expirySeconds(), ByteWriter::i64);
        out.string(properties.contentType()).string(properties.responseTopic());
        StateFields.writeOptional(out, properties.correlationData(), ByteWriter::bytes);
        out.list(properties.user(), (to, each) -> to.string(each.name()).string(each.value()));
        out.i64(will.delaySeconds());
    }

    static Will readWill(ByteReader in) {
        return new Will(
                new Message(in.string(), in.bytes(), in.i8(), StateFields.flag(in), in.string(), readProperties(in)),
                in.i64());
    }

    private static MessageProperties readProperties(ByteReader in) {
        return new MessageProperties(
                StateFields.readOptional(in, ByteReader::i32),
                StateFields.readOptional(in, ByteReader::i64),
                in.string(),
                in.string(),
                StateFields.readOptional(in, ByteReader::bytes),
                in.list(from -> new MessageProperties.UserProperty(from.string(), from.string())));
    }
}
