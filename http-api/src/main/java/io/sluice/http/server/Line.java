/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Graph;
import akka.util.ByteString;
import io.sluice.http.auth.ClientCertificate;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A TCP connection, as who speaks HTTP over it sees it: called within its stream. */
interface Line {
    /** Of the client. */
    InetAddress address();

    Optional<ClientCertificate> certificate();

    /** After the head of the next response, which has this status, the connection speaks something else, and nothing is left of HTTP. */
    void becomes(int status, Graph<FlowShape<ByteString, ByteString>, ?> protocol);

    /** @param closed is called once, when the client has closed its side or the connection has ended */
    void onClose(Runnable closed);

    /** Resets the connection. Any thread may call this. */
    void cut();

    /** @param finish ends HTTP once the request that is being answered is; may be called at any time, more than once, from any thread */
    void onFinish(Runnable finish);

    /** @param waits whether the node owes an answer, so that the line is not idle; asked from any thread */
    void keepOpenWhile(BooleanSupplier waits);

    /** How a stage finds out which line it is on. */
    record On(Line line) implements Attributes.Attribute {}
}
