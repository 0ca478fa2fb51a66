/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.stream.Attributes;
import akka.util.ByteString;
import java.util.function.UnaryOperator;

/**
 * Lets a WebSocket write to its connection past the stages between them. With hundreds of subscribers, those stages are not in the
 * processor's cache, and passing them costs more than making the frame. Only while the WebSocket's outlet has demand: then no earlier
 * bytes are on their way.
 *
 * @param write returns the bytes that the connection did not take, which must be pushed
 */
public record DirectWrite(UnaryOperator<ByteString> write) implements Attributes.Attribute {
    /** Of a connection that takes only what is pushed. */
    public static final DirectWrite NONE = new DirectWrite(bytes -> bytes);

    static DirectWrite of(Attributes attributes) {
        return attributes.getAttribute(DirectWrite.class).orElse(NONE);
    }
}
