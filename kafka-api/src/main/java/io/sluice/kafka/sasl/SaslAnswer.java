/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.sasl;

import io.sluice.kafka.api.Response;
import io.sluice.kafka.api.ResponseOutput;
import io.sluice.log.ErrorCode;
import io.sluice.settings.value.Secret;

/**
 * The result of one SASL request. After a handshake of version 0 it is sent as a bare token, which can't express an error:
 *
 * <pre>
 *  int32 length | token
 * </pre>
 *
 * @param lifetimeMs when the client must authenticate again; 0 for never
 */
record SaslAnswer(ErrorCode error, String message, Secret token, long lifetimeMs) implements Response {
    static SaslAnswer success(byte[] token, long lifetimeMs) {
        return new SaslAnswer(ErrorCode.NONE, "", Secret.of(token), lifetimeMs);
    }

    static SaslAnswer error(ErrorCode error, String message) {
        return new SaslAnswer(error, message, Secret.of(""), 0);
    }

    @Override
    public void writeTo(ResponseOutput output) {
        if (error == ErrorCode.NONE) {
            byte[] bytes = token.bytes();
            output.write(output.allocate(Integer.BYTES + bytes.length)
                    .writeInt(bytes.length)
                    .writeBytes(bytes));
        }
    }
}
