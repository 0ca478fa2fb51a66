/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.state.Resumption;
import io.sluice.mqtt.state.StateFields;

/**
 * The binary form of requests and responses between nodes: an i8 type, and the fields below. {@link SessionFields} and
 * {@link StateFields} have their types.
 *
 * <pre>
 *   0 Connect      string clientId, owner, client, flag cleanStart, i64 expirySeconds, optional will
 *   1 Save         string clientId, owner, i64 version, state
 *   2 Disconnect   string clientId, owner, optional state, i64 expirySeconds, flag withWill
 *   3 Remove       string clientId
 *   4 Describe     i32 partition, string prefix, string search, string after, i32 limit
 *   5 Evict        owner, i32 reasonCode
 *   6 Confirm      string clientId, owner
 *   7 StoredFilters  string clientId
 *   8 LiveFilters  i32 node, string clientId
 *
 *   0 Done
 *   1 Accepted     flag sessionPresent, state, backlog
 *   2 Described    list of the fields of {@link ClientSummary}, i64 total, i64 connected, flag more
 *   3 Refused      i32 code, string text
 *   4 Failed       i16 error
 *   5 Listed       list of string, i32 total
 * </pre>
 */
final class SessionMessages {
    private SessionMessages() {}

    static byte[] encode(SessionRequest request) {
        ByteWriter out = new ByteWriter();
        if (request instanceof SessionRequest.Connect connect) {
            SessionFields.writeOwner(out.i8(0).string(connect.clientId()), connect.owner());
            SessionFields.writeClient(out, connect.client());
            out.i8(connect.cleanStart() ? 1 : 0).i64(connect.expirySeconds());
            StateFields.writeOptional(out, connect.will(), SessionFields::writeWill);
        } else if (request instanceof SessionRequest.Save save) {
            SessionFields.writeOwner(out.i8(1).string(save.clientId()), save.owner());
            StateFields.write(out.i64(save.version()), save.state());
        } else if (request instanceof SessionRequest.Disconnect end) {
            SessionFields.writeOwner(out.i8(2).string(end.clientId()), end.owner());
            StateFields.writeOptional(out, end.state(), StateFields::write);
            out.i64(end.expirySeconds()).i8(end.withWill() ? 1 : 0);
        } else if (request instanceof SessionRequest.Remove remove) {
            out.i8(3).string(remove.clientId());
        } else if (request instanceof SessionRequest.Describe page) {
            out.i8(4)
                    .i32(page.partition())
                    .string(page.prefix())
                    .string(page.search())
                    .string(page.after())
                    .i32(page.limit());
        } else if (request instanceof SessionRequest.Evict evict) {
            SessionFields.writeOwner(out.i8(5), evict.owner());
            out.i32(evict.reasonCode());
        } else if (request instanceof SessionRequest.Confirm confirm) {
            SessionFields.writeOwner(out.i8(6).string(confirm.clientId()), confirm.owner());
        } else if (request instanceof SessionRequest.StoredFilters(String clientId)) {
            out.i8(7).string(clientId);
        } else if (request instanceof SessionRequest.LiveFilters(int node, String clientId)) {
            out.i8(8).i32(node).string(clientId);
        }
        return out.toBytes();
    }

    static SessionRequest readRequest(ByteReader in) {
        int type = in.i8();
        return switch (type) {
            case 0 ->
                new SessionRequest.Connect(
                        in.string(),
                        SessionFields.readOwner(in),
                        SessionFields.readClient(in),
                        StateFields.flag(in),
                        in.i64(),
                        StateFields.readOptional(in, SessionFields::readWill));
            case 1 -> new SessionRequest.Save(in.string(), SessionFields.readOwner(in), in.i64(), StateFields.read(in));
            case 2 ->
                new SessionRequest.Disconnect(
                        in.string(),
                        SessionFields.readOwner(in),
                        StateFields.readOptional(in, StateFields::read),
                        in.i64(),
                        StateFields.flag(in));
            case 3 -> new SessionRequest.Remove(in.string());
            case 4 -> new SessionRequest.Describe(in.i32(), in.string(), in.string(), in.string(), in.i32());
            case 5 -> new SessionRequest.Evict(SessionFields.readOwner(in), in.i32());
            case 6 -> new SessionRequest.Confirm(in.string(), SessionFields.readOwner(in));
            case 7 -> new SessionRequest.StoredFilters(in.string());
            case 8 -> new SessionRequest.LiveFilters(in.i32(), in.string());
            default -> throw new MetadataFormatException("unknown type of request " + type);
        };
    }

    static byte[] encode(SessionResponse response) {
        ByteWriter out = new ByteWriter();
        if (response instanceof SessionResponse.Accepted accepted) {
            StateFields.write(
                    out.i8(1).i8(accepted.sessionPresent() ? 1 : 0),
                    accepted.resumption().state());
            StateFields.writeBacklog(out, accepted.resumption().backlog());
        } else if (response instanceof SessionResponse.Described described) {
            Clients.Page page = described.page();
            out.i8(2).list(page.clients(), SessionMessages::writeSummary);
            out.i64(page.total()).i64(page.connected()).i8(page.more() ? 1 : 0);
        } else if (response instanceof SessionResponse.Refused refused) {
            out.i8(3).i32(refused.reason().code()).string(refused.reason().text());
        } else if (response instanceof SessionResponse.Failed failed) {
            out.i8(4).i16(failed.error().code());
        } else if (response instanceof SessionResponse.Listed(Clients.Filters filters)) {
            out.i8(5).list(filters.first(), ByteWriter::string).i32(filters.total());
        } else {
            out.i8(0);
        }
        return out.toBytes();
    }

    static SessionResponse readResponse(ByteReader in) {
        int type = in.i8();
        return switch (type) {
            case 0 -> SessionResponse.Done.INSTANCE;
            case 1 ->
                new SessionResponse.Accepted(
                        StateFields.flag(in), new Resumption(StateFields.read(in), StateFields.readBacklog(in)));
            case 2 ->
                new SessionResponse.Described(new Clients.Page(
                        in.list(SessionMessages::readSummary), in.i64(), in.i64(), StateFields.flag(in)));
            case 3 -> new SessionResponse.Refused(new Reason(in.i32(), in.string()));
            case 4 -> new SessionResponse.Failed(ErrorCode.of(in.i16()));
            case 5 -> new SessionResponse.Listed(new Clients.Filters(in.list(ByteReader::string), in.i32()));
            default -> throw new MetadataFormatException("unknown type of response " + type);
        };
    }

    private static void writeSummary(ByteWriter out, ClientSummary client) {
        out.string(client.clientId())
                .string(client.user())
                .i32(client.node())
                .string(client.address())
                .string(client.listener())
                .i32(client.version())
                .i64(client.sinceMs())
                .i64(client.expirySeconds())
                .i32(client.subscriptions())
                .i8(client.waiting() ? 1 : 0)
                .i8(client.hasWill() ? 1 : 0);
    }

    private static ClientSummary readSummary(ByteReader in) {
        return new ClientSummary(
                in.string(),
                in.string(),
                in.i32(),
                in.string(),
                in.string(),
                in.i32(),
                in.i64(),
                in.i64(),
                in.i32(),
                StateFields.flag(in),
                StateFields.flag(in));
    }
}
